package dev.inlay.tutorial;

import static dev.inlay.tutorial.Tutorial.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Puts the packaged libraries of this build into a Maven repository, as {@code ./mvnw install} does, but without another build. */
final class Libraries {

    /** No other repository has this version, so an Inlay that a developer has installed is never used instead. */
    static final String VERSION = "0.0.0-tutorial";

    static final String BUILT_VERSION = Tutorial.property("inlay.version");

    private static final Pattern ARTIFACT = Pattern.compile("<artifactId>([^<]+)");
    private static final Pattern MODULE = Pattern.compile("<module>([^<]+)");

    private Libraries() {}

    static void install(Path repository) throws IOException {
        assertThat(ROOT.resolve("platform-starter/test/target/inlay-spring-boot-test-" + BUILT_VERSION + ".jar"))
                .as("the packaged libraries (run ./mvnw package -DskipTests to build them)")
                .exists();
        install(ROOT, repository);
    }

    private static void install(Path module, Path repository) throws IOException {
        String pom = Files.readString(module.resolve("pom.xml")).replace("${revision}", VERSION);
        String artifact = ARTIFACT.matcher(pom.replaceFirst("(?s)<parent>.*?</parent>", ""))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        Path folder = Files.createDirectories(repository.resolve("dev/inlay/" + artifact + "/" + VERSION));
        Files.writeString(folder.resolve(artifact + "-" + VERSION + ".pom"), pom);
        Path jar = module.resolve("target/" + artifact + "-" + BUILT_VERSION + ".jar");
        if (Files.exists(jar)) {
            Files.copy(jar, folder.resolve(artifact + "-" + VERSION + ".jar"));
        }
        // Several profiles can name the same module.
        for (String child : MODULE.matcher(pom)
                .results()
                .map(match -> match.group(1))
                .distinct()
                .toList()) {
            install(module.resolve(child), repository);
        }
    }
}
