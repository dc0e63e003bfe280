package dev.inlay.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.PatternMatchUtils;

/** Each application starts without and with the complete starter. It loses nothing, and gains only what {@code additions.txt} lists. */
@Tag("slow")
class StarterIsAGuestTests {

    /** What differs between two starts in the name of a class or bean. */
    private static final Pattern GENERATED = Pattern.compile("\\$\\$.*|(?<=\\$Proxy)\\d+|(?<=jdk\\.proxy)\\d+");

    @TempDir
    Path folder;

    @Test
    void anApplicationWithJpaFlywayModulithSecurityKafkaBatchAndOpenTelemetryStaysAsItIs() throws IOException {
        compare(
                "servlet",
                "bean entityManagerFactory *",
                "bean flyway *",
                "package org.springframework.modulith.events.jpa*",
                "bean springSecurityFilterChain *",
                "bean kafkaTemplate *",
                "bean jobRepository *",
                "bean * *.OtelTracer *",
                "health db UP");
    }

    @Test
    void anApplicationWithR2dbcStaysAsItIs() throws IOException {
        compare("reactive", "bean r2dbcEntityTemplate *", "health r2dbc UP", "message Hello");
    }

    /** @param signsOfLibraries patterns that show that the application has really configured its libraries */
    private void compare(String host, String... signsOfLibraries) throws IOException {
        // As for a module of the application that the build lists after the starter.
        Path module = Files.createDirectory(folder.resolve("module"));
        Files.writeString(module.resolve("messages.properties"), "greeting=Hello");
        ClassPath last = new ClassPath(List.of(module));
        Set<String> without = factsOf(host, ClassPath.of(host).and(last));
        Set<String> with =
                factsOf(host, ClassPath.of(host).and(ClassPath.ofTheStarter()).and(last));

        assertThat(signsOfLibraries)
                .allMatch(sign -> without.stream().anyMatch(fact -> PatternMatchUtils.simpleMatch(sign, fact)));
        assertThat(with).anyMatch(fact -> fact.startsWith("bean inlayStateClient "));
        String[] additions = additions();
        assertThat(without.stream().filter(fact -> !with.contains(fact) && !isListed("-" + fact, losses(additions))))
                .as("what the starter takes away or changes")
                .isEmpty();
        assertThat(with.stream().filter(fact -> !without.contains(fact) && !isListed(fact, additions)))
                .as("what the starter adds, and additions.txt does not list")
                .isEmpty();
    }

    private static String[] losses(String[] patterns) {
        return Stream.of(patterns).filter(pattern -> pattern.startsWith("-")).toArray(String[]::new);
    }

    private static boolean isListed(String fact, String[] patterns) {
        return PatternMatchUtils.simpleMatch(patterns, fact);
    }

    private static String[] additions() throws IOException {
        List<String> lines = Files.readAllLines(ClassPath.testClasses().resolve("additions.txt"));
        return lines.stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toArray(String[]::new);
    }

    /** A line for each bean, package, health indicator and condition that has matched, and for a message. */
    private Set<String> factsOf(String host, ClassPath classPath) throws IOException {
        Set<String> facts = new TreeSet<>();
        try (Application application = Application.start(
                classPath,
                "com.example." + host + ".HostApplication",
                folder,
                "-Dmanagement.endpoints.web.exposure.include=beans,conditions,health",
                // On a busy machine, the first check of a component can take longer than the default.
                "-Dinlay.health-timeout=1m",
                "-Dmanagement.endpoint.health.show-components=always")) {
            for (JsonNode context : application.get("/actuator/beans").required("contexts")) {
                context.required("beans")
                        .properties()
                        .forEach(bean -> facts.add("bean %s %s from %s"
                                .formatted(
                                        bean.getKey(),
                                        typeOf(bean.getValue()),
                                        bean.getValue().path("resource").asText("nowhere"))));
            }
            for (JsonNode context : application.get("/actuator/conditions").required("contexts")) {
                context.required("positiveMatches")
                        .properties()
                        .forEach(match -> facts.add("condition " + match.getKey()));
            }
            JsonNode health = application.get("/actuator/health");
            facts.add("health " + health.required("status").asText());
            health.required("components")
                    .properties()
                    .forEach(part -> facts.add("health " + part.getKey() + " "
                            + part.getValue().required("status").asText()));
            facts.add("message " + application.get("/greeting").required(0).asText());
            application.get("/packages").forEach(name -> facts.add("package " + name.asText()));
        }
        return facts;
    }

    private static String typeOf(JsonNode bean) {
        return GENERATED.matcher(bean.path("type").asText()).replaceAll("");
    }
}
