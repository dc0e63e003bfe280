package dev.inlay.benchmarks.rig;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Properties of the Spring Boot applications in the benchmarks. */
public final class SpringApplications {

    private static final String TRACING = "org.springframework.boot.micrometer.tracing.";

    private SpringApplications() {}

    /** Returns the properties of the members of a new cluster. */
    public static List<String> newCluster(Postgres postgres) throws IOException {
        return postgres.clusterProperties(postgres.newDatabase("inlay"));
    }

    /**
     * Returns the arguments of an application.
     *
     * @param zipkin where the spans of all calls go; null for no tracing
     */
    public static String[] arguments(String appId, @Nullable String zipkin, List<String> others) {
        List<String> arguments = new ArrayList<>(List.of(
                "--spring.application.name=" + appId,
                "--spring.main.banner-mode=off",
                "--inlay.host-address=127.0.0.1"));
        if (zipkin == null) {
            arguments.add(Stream.of(
                            TRACING + "brave.autoconfigure.Brave",
                            TRACING + "autoconfigure.MicrometerTracing",
                            TRACING + "autoconfigure.NoopTracer",
                            "org.springframework.boot.zipkin.autoconfigure.Zipkin")
                    .map(name -> name + "AutoConfiguration")
                    .collect(Collectors.joining(",", "--spring.autoconfigure.exclude=", "")));
        } else {
            arguments.add("--management.tracing.sampling.probability=1");
            arguments.add("--management.tracing.export.zipkin.endpoint=" + zipkin);
        }
        arguments.addAll(others);
        return arguments.toArray(String[]::new);
    }
}
