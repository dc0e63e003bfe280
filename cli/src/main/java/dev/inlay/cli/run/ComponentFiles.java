package dev.inlay.cli.run;

import dev.inlay.internal.file.TextFiles;
import dev.inlay.internal.yaml.YamlLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * Finds files of components that are where a sidecar in the folder of the template looks for them. In the folder of its
 * application it would create an empty database, or miss its secrets.
 */
final class ComponentFiles {

    private ComponentFiles() {}

    /** Returns the path of a component's file that exists below {@code template} and not below {@code application}. */
    static Optional<Path> onlyIn(Path template, Path application, List<Path> resources) {
        return resources.stream()
                .flatMap(ComponentFiles::manifests)
                .flatMap(manifest -> files(manifest).stream())
                .filter(file -> Files.isRegularFile(template.resolve(file)) && !Files.exists(application.resolve(file)))
                .findFirst();
    }

    private static Stream<Path> manifests(Path folder) {
        if (Files.isRegularFile(folder)) {
            return Stream.of(folder);
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().matches("(?i).*\\.ya?ml")).sorted().toList().stream();
        } catch (IOException e) {
            return Stream.empty(); // The sidecar reports it.
        }
    }

    private static List<Path> files(Path manifest) {
        List<Path> files = new ArrayList<>();
        try {
            String text = TextFiles.read(manifest);
            new YamlLimits(new LoaderOptions()).check(text);
            for (Object document : new Yaml(new SafeConstructor(new LoaderOptions())).loadAll(text)) {
                if (document instanceof Map<?, ?> resource
                        && resource.get("spec") instanceof Map<?, ?> spec
                        && spec.get("metadata") instanceof List<?> fields) {
                    for (Object field : fields) {
                        if (field instanceof Map<?, ?> entry
                                && namesFile(String.valueOf(spec.get("type")), String.valueOf(entry.get("name")))) {
                            files.add(Path.of(String.valueOf(entry.get("value")).replaceAll("^file:|\\?.*", "")));
                        }
                    }
                }
            }
        } catch (IOException | YAMLException | InvalidPathException e) {
            // The sidecar reports it.
        }
        return files;
    }

    private static boolean namesFile(String type, String field) {
        return field.equalsIgnoreCase(type.contains(".sqlite") ? "connectionString" : "secretsFile");
    }
}
