package dev.holdpoint.e2e.forge;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.URLDecoder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/** HTTP/1.1 over TLS on loopback. The JDK's server always sends the real time as {@code Date}, and a fake needs its own. */
final class ForgeHttpsServer implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final ServerSocket listener;
    private final Function<Request, Response> handler;
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();

    /** @param headers their names match in any case */
    record Request(String method, URI uri, Map<String, String> headers, byte[] body) {
        /** The path as it was sent, with its percent signs. */
        String path() {
            return uri.getRawPath();
        }

        Optional<String> header(String name) {
            return Optional.ofNullable(headers.get(name));
        }

        Map<String, String> query() {
            Map<String, String> query = new LinkedHashMap<>();
            for (String pair : uri.getRawQuery() == null
                    ? new String[0]
                    : uri.getRawQuery().split("&")) {
                String[] parts = pair.split("=", 2);
                query.put(
                        URLDecoder.decode(parts[0], UTF_8), parts.length < 2 ? "" : URLDecoder.decode(parts[1], UTF_8));
            }
            return query;
        }

        JsonNode json() {
            return parse(body);
        }
    }

    record Response(int status, Map<String, String> headers, byte[] body) {
        static Response empty(int status) {
            return new Response(status, Map.of(), new byte[0]);
        }

        /** @param body a JSON node, or maps and lists */
        static Response json(int status, Object body) {
            return new Response(
                            status, Map.of(), JSON.valueToTree(body).toString().getBytes(UTF_8))
                    .with("Content-Type", "application/json; charset=utf-8");
        }

        Response with(String header, Object value) {
            Map<String, String> more = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            more.putAll(headers);
            more.put(header, value.toString());
            return new Response(status, more, body);
        }

        JsonNode json() {
            return parse(body);
        }
    }

    ForgeHttpsServer(SSLContext tls, Function<Request, Response> handler) throws IOException {
        this.handler = handler;
        listener = tls.getServerSocketFactory().createServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofPlatform().daemon().start(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    private static JsonNode parse(byte[] body) {
        try {
            return JSON.readTree(body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = listener.accept();
                connections.add(socket);
                Thread.ofPlatform().daemon().start(() -> serve(socket));
            }
        } catch (IOException e) {
            if (!listener.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            socket.setTcpNoDelay(true);
            InputStream in = new BufferedInputStream(socket.getInputStream());
            while (true) {
                socket.getOutputStream().write(bytes(handler.apply(read(in))));
            }
        } catch (IOException clientLeft) {
            connections.remove(socket);
        }
    }

    private static Request read(InputStream in) throws IOException {
        String[] start = line(in).split(" ");
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            String[] header = line.split(":", 2);
            headers.put(header[0], header[1].strip());
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        if (headers.containsKey("Transfer-Encoding")) {
            for (int size = -1; size != 0; line(in)) {
                size = Integer.parseInt(line(in), 16);
                body.write(in.readNBytes(size));
            }
        } else {
            body.write(in.readNBytes(Integer.parseInt(headers.getOrDefault("Content-Length", "0"))));
        }
        return new Request(start[0], URI.create(start[1]), headers, body.toByteArray());
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    private static byte[] bytes(Response response) throws IOException {
        StringBuilder head = new StringBuilder("HTTP/1.1 " + response.status() + " -\r\n");
        response.with("Content-Length", response.body().length)
                .headers()
                .forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.write((head + "\r\n").getBytes(ISO_8859_1));
        all.write(response.body());
        return all.toByteArray();
    }

    @Override
    public void close() {
        try {
            listener.close();
            for (Socket socket : connections) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
