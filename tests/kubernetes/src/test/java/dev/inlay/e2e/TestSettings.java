package dev.inlay.e2e;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;

/** Settings of the tests from environment variables. README.md lists them. */
final class TestSettings {

    private static final String DEFAULT_REGISTRY = "ghcr.io/inlay";

    private TestSettings() {}

    /** Returns the registry with the images of Inlay and of the samples. */
    static String registry() {
        return of("INLAY_REGISTRY").orElse(DEFAULT_REGISTRY);
    }

    /** Returns the tag of the images of Inlay and of the samples. */
    static String tag() {
        return of("INLAY_TAG").orElse("0.1.0-SNAPSHOT");
    }

    /** Returns a second tag of the same images, to test upgrades. */
    static String nextTag() {
        return of("INLAY_NEXT_TAG").orElse(tag() + "-next");
    }

    /** The default registry is only a name, so nothing may be pulled from it. */
    static String pullPolicy() {
        return registry().equals(DEFAULT_REGISTRY) ? "Never" : "IfNotPresent";
    }

    /** Returns an image with redis-server. */
    static String redisImage() {
        return of("REDIS_IMAGE").orElse("redis:7-alpine");
    }

    /** Returns an image of Dapr's sidecar. The test is skipped if it is not set. */
    static String daprdImage() {
        return of("DAPRD_IMAGE").orElseGet(() -> skip("DAPRD_IMAGE", "an image of Dapr's daprd"));
    }

    /** Returns the folder with Dapr's samples, if it is set. */
    static Optional<Path> samples() {
        Optional<Path> samples = of("SAMPLES_DIR").map(Path::of);
        if (samples.isPresent() && !Files.isDirectory(samples.get().resolve("hello-kubernetes"))) {
            throw new IllegalStateException("SAMPLES_DIR=" + samples.get() + " has no folder hello-kubernetes");
        }
        return samples;
    }

    /** Returns the root folder of the repository. */
    static Path root() {
        return Path.of(System.getProperty("inlay.root", "../.."));
    }

    static Optional<String> of(String variable) {
        return Optional.ofNullable(System.getenv(variable)).filter(value -> !value.isBlank());
    }

    /** Skips the current test because an environment variable is missing. Never returns. */
    static String skip(String variable, String expected) {
        Assumptions.abort(variable + " is not set (expected: " + expected + ")");
        return "";
    }
}
