package dev.inlay.smoke;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.lang.module.ResolvedModule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java runtime of the images, which {@code images/java.sh} makes, has all modules that the programs refer to. */
class ImageModulesTests {

    private static final ModuleFinder JDK = ModuleFinder.ofSystem();

    @TempDir
    Path suspects;

    @Test
    void imagesHaveTheModulesOfTheSidecar() throws IOException {
        Path jar = BuildArtifacts.sidecarJar();
        List<Path> jars = Stream.concat(Stream.of(jar), jarsBelow(jar.resolveSibling("modules")).stream())
                .toList();

        assertThat(missingModules(modulesOfTheImages(), jars)).isEmpty();
    }

    @Test
    void imagesHaveTheModulesOfTheControlPlane() throws IOException {
        assertThat(missingModules(modulesOfTheImages(), List.of(BuildArtifacts.controlPlaneJar())))
                .isEmpty();
    }

    @Test
    void imagesHaveTheModulesOfTheSamples() throws IOException {
        Path jar = ExtractedJars.of(BuildArtifacts.orderService());

        assertThat(missingModules(modulesOfTheImages(), jarsBelow(jar.getParent())))
                .isEmpty();
    }

    @Test
    void aModuleThatTheImagesLackIsFound() throws IOException {
        Set<String> modules = modulesOfTheImages().stream()
                .filter(module -> !module.equals("jdk.jfr"))
                .collect(toSet());

        assertThat(missingModules(modules, List.of(BuildArtifacts.controlPlaneJar())))
                .containsExactly("jdk.jfr");
    }

    private static List<Path> jarsBelow(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".jar")).toList();
        }
    }

    /** The modules that the script names, and those that they require. */
    private static Set<String> modulesOfTheImages() throws IOException {
        List<String> named = Stream.of(
                        Files.readString(BuildArtifacts.runtimeScript()).split("[^a-z.]+"))
                .filter(word -> JDK.find(word).isPresent())
                .toList();
        return Configuration.empty().resolve(JDK, ModuleFinder.of(), named).modules().stream()
                .map(ResolvedModule::name)
                .collect(toSet());
    }

    /** jdeps needs minutes for a whole program, so it gets only the classes that mention a package of another module. */
    private List<String> missingModules(Set<String> present, List<Path> jars) throws IOException {
        Set<String> otherPackages = JDK.findAll().stream()
                .filter(module -> !present.contains(module.descriptor().name()))
                .flatMap(module -> module.descriptor().packages().stream())
                .map(name -> name.replace('.', '/') + "/")
                .collect(toSet());
        for (Path jar : jars) {
            copyClassesThatMention(otherPackages, jar);
        }
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        int status = ToolProvider.findFirst("jdeps").orElseThrow().run(writer, writer, "-summary", suspects.toString());
        assertThat(status).as(output.toString()).isZero();
        return Pattern.compile("-> (\\S+)")
                .matcher(output.toString())
                .results()
                .map(dependency -> dependency.group(1))
                .filter(module -> JDK.find(module).isPresent() && !present.contains(module))
                .toList();
    }

    private void copyClassesThatMention(Set<String> packages, Path jar) throws IOException {
        // Most classes mention none of these, which is quicker to see than that they mention none of the packages.
        Set<String> roots = packages.stream()
                .map(name -> name.replaceFirst("^((com|org|java)/\\w+/|\\w+/).*", "$1"))
                .collect(toSet());
        try (JarFile file = new JarFile(jar.toFile(), false, JarFile.OPEN_READ, Runtime.version())) {
            for (JarEntry entry : file.versionedStream().toList()) {
                String name = entry.getName();
                if (!name.endsWith(".class") || name.endsWith("module-info.class")) {
                    continue;
                }
                byte[] bytes = file.getInputStream(entry).readAllBytes();
                String text = new String(bytes, ISO_8859_1);
                if (roots.stream().anyMatch(text::contains) && packages.stream().anyMatch(text::contains)) {
                    Files.createDirectories(suspects.resolve(name).getParent());
                    Files.write(suspects.resolve(name), bytes);
                }
            }
        }
    }
}
