package dev.inlay.benchmarks.soak;

import dev.inlay.benchmarks.job.JobBenchmark;
import dev.inlay.benchmarks.rig.Postgres;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.rig.Settings;
import dev.inlay.benchmarks.rig.SpringApplications;
import dev.inlay.testkit.process.ChildProcess;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.awaitility.Awaitility;

/** Runs the {@link SoakApplication} on PostgreSQL, and prints for each figure whether it levels off. */
public final class SoakBenchmark {

    static final String SAMPLE = "sample: ";

    /** Tells a whole line from one that is being written. */
    static final String END = ".";

    private static final int MAX_LOG_LINES = 20;

    private SoakBenchmark() {}

    /** Returns whether nothing grows that should have levelled off. */
    public static boolean run(Settings settings, PrintStream out) throws IOException {
        SoakPlan plan = SoakPlan.from(System.getenv());
        out.printf("Soak of %d minutes with %d orders per second.%n%n", plan.minutes(), plan.rate());
        try (Rig rig = new Rig(settings)) {
            ChildProcess application = start(rig);
            Awaitility.await()
                    .atMost(Duration.ofMinutes(2L * plan.minutes() + 5))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> !application.handle().isAlive()
                            || samples(application).size() == SoakPlan.SAMPLES);
            List<Map<String, Long>> samples = samples(application);
            if (samples.size() < SoakPlan.SAMPLES) {
                throw new IllegalStateException(
                        "the application has ended early:\n" + String.join("\n", application.lines()));
            }
            boolean isLevel = print(samples, plan, out);
            List<String> log = application.lines().stream()
                    .filter(line -> !line.startsWith(SAMPLE))
                    .toList();
            out.printf("%nThe application has logged %d lines.%n", log.size());
            log.stream().limit(MAX_LOG_LINES).forEach(out::println);
            return isLevel;
        }
    }

    private static ChildProcess start(Rig rig) throws IOException {
        List<String> properties = new ArrayList<>(SpringApplications.newCluster(rig.own(Postgres.withFsync())));
        properties.addAll(List.of(
                "--spring.main.web-application-type=none",
                "--inlay.workflows.retention=20s",
                "--inlay.jobs.history.max-size=64KB"));
        return rig.java(
                Rig.Compilers.C1,
                JobBenchmark.libraries(rig),
                SoakApplication.class,
                SpringApplications.arguments("soak", null, properties));
    }

    private static List<Map<String, Long>> samples(ChildProcess application) {
        return application.lines().stream()
                .filter(line -> line.startsWith(SAMPLE) && line.endsWith(END))
                .map(line -> parse(line.substring(SAMPLE.length(), line.length() - END.length())))
                .toList();
    }

    private static Map<String, Long> parse(String sample) {
        Map<String, Long> figures = new LinkedHashMap<>();
        for (String figure : sample.split(";", -1)) {
            String[] parts = figure.split("=", 2);
            figures.put(parts[0], Long.valueOf(parts[1]));
        }
        return figures;
    }

    private static boolean print(List<Map<String, Long>> samples, SoakPlan plan, PrintStream out) {
        out.println("| figure | first third | second third | last third | result |");
        out.println("|---|--:|--:|--:|---|");
        boolean isLevel = true;
        for (String name : samples.get(samples.size() - 1).keySet()) {
            Series series = new Series(samples.stream()
                    .map(sample -> sample.getOrDefault(name, 0L))
                    .toList());
            boolean levelsOff = series.levelsOff(noise(name, plan));
            isLevel &= levelsOff;
            out.printf(
                    Locale.ROOT,
                    "| %s | %,.0f | %,.0f | %,.0f | %s |%n",
                    name,
                    series.mean(0),
                    series.mean(1),
                    series.mean(2),
                    levelsOff ? "levels off" : "**grows**");
        }
        return isLevel;
    }

    private static long noise(String name, SoakPlan plan) {
        if (name.endsWith("KiB")) {
            return 128;
        }
        return name.endsWith("rows") || name.endsWith("unfinished") ? 2L * plan.rate() : 2;
    }
}
