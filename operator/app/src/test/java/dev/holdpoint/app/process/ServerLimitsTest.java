package dev.holdpoint.app.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.holdpoint.app.main.OwnJvm;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("release")
class ServerLimitsTest {
    /** A server to which somebody opens connections and says nothing. */
    static final class Crowded {
        private static final int MORE_THAN_ENOUGH = 1000;
        private static final int MILLIS = 1000;

        public static void main(String[] none) throws IOException {
            ServerLimits.set();
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.start();
            List<Socket> open = new ArrayList<>();
            while (open.size() < MORE_THAN_ENOUGH) {
                Socket socket = new Socket(
                        server.getAddress().getAddress(), server.getAddress().getPort());
                open.add(socket);
                if (open.size() % 100 == 1 && open.size() > 1 && isClosed(socket)) {
                    break;
                }
            }
            System.out.println("held " + (open.size() - 1) + " and let go of the next");
            System.out.println("the first is " + (isClosed(open.getFirst()) ? "closed" : "open"));
            Runtime.getRuntime().halt(0);
        }

        private static boolean isClosed(Socket socket) throws IOException {
            socket.setSoTimeout(MILLIS);
            try {
                return socket.getInputStream().read() < 0;
            } catch (SocketTimeoutException e) {
                return false;
            }
        }
    }

    @Test
    void whoever_opens_connections_and_leaves_them_gets_so_many_and_no_more(@TempDir Path folder) {
        assertThat(OwnJvm.run(folder, Crowded.class))
                .contains("held 400 and let go of the next", "the first is open")
                .endsWith("code 0\n");
    }
}
