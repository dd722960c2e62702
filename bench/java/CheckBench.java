import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.engine.PlanJson;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.redaction.Redactor;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reading and verdict of whole plans in a warm JVM, in turn with a bare pass over the same file's tokens. Counted is processor
 * time, so that what else runs on the machine disturbs little.
 */
final class CheckBench {
    private static final JsonFactory BARE = new JsonFactory();
    private static final Catalog CATALOG = CatalogFiles.load();

    private CheckBench() {}

    private interface Work {
        Object on(Path plan) throws IOException;
    }

    /** Gets the rounds and the plans. */
    public static void main(String[] args) throws IOException {
        int rounds = Integer.parseInt(args[0]);
        System.out.println("| plan, bytes | tokens alone, ms | reading and verdict, ms | of the tokens' speed | MB/s |");
        System.out.println("|---|---|---|---|---|");
        for (String name : Arrays.asList(args).subList(1, args.length)) {
            Path plan = Path.of(name);
            long size = Files.size(plan);
            // Small plans need more rounds until the compiler has seen them.
            int enough = (int) Math.max(rounds, rounds * 5_000_000L / size);
            long[] tokens = new long[enough];
            long[] verdicts = new long[enough];
            for (int i = -enough; i < enough; i++) {
                tokens[Math.max(0, i)] = nanos(CheckBench::tokens, plan);
                verdicts[Math.max(0, i)] = nanos(CheckBench::verdict, plan);
            }
            double bare = median(tokens);
            double ours = median(verdicts);
            System.out.printf(
                    "| %d | %.1f | %.1f | %.0f %% | %.0f |%n",
                    size, bare / 1e6, ours / 1e6, 100 * bare / ours, size / ours * 1e3);
        }
    }

    private static Object tokens(Path plan) throws IOException {
        int count = 0;
        try (InputStream in = Files.newInputStream(plan);
                JsonParser json = BARE.createParser(in)) {
            while (json.nextToken() != null) {
                count++;
            }
        }
        return count;
    }

    private static Verdict verdict(Path plan) throws IOException {
        try (InputStream in = Files.newInputStream(plan)) {
            if (!(PlanJson.read(in) instanceof PlanReading.Sound(var read))) {
                throw new IllegalStateException("what is measured is no plan");
            }
            // New ones each time, as for each plan: they remember the documents that were read.
            CheckInput seen = CheckInput.of(read, EffectivePolicies.of(Optional.empty(), List.of(), Map.of(), CATALOG));
            return Redactor.of(seen).verdict(Checks.judge(seen));
        }
    }

    private static long nanos(Work work, Path plan) throws IOException {
        long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        Object result = work.on(plan);
        long end = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        if (result == null) {
            throw new IllegalStateException("nothing came of it");
        }
        return end - start;
    }

    private static double median(long[] values) {
        Arrays.sort(values);
        return values[values.length / 2];
    }
}
