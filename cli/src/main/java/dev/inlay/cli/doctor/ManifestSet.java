package dev.inlay.cli.doctor;

import dev.inlay.cli.doctor.Project.Manifest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Manifests that are used together, as far as a project shows without a template.
 *
 * @param place their folder, or their file
 */
record ManifestSet(Path place, List<Manifest> manifests) {

    /** Stands for the applications that no scope names. */
    private static final String OTHER_APP = "any-other-app";

    /**
     * One set for each folder. A file with only Configurations is a set of its own, because an application names one; and so is a file
     * that defines a resource again, because it is an alternative.
     */
    static List<ManifestSet> of(List<Manifest> all) {
        List<ManifestSet> sets = new ArrayList<>();
        grouped(all, manifest -> manifest.file().resolveSibling("")).forEach((folder, inFolder) -> {
            List<Manifest> together = new ArrayList<>();
            List<ManifestSet> apart = new ArrayList<>();
            grouped(inFolder, Manifest::file).forEach((file, inFile) -> {
                ManifestSet own = new ManifestSet(file, inFile);
                if (own.isConfiguration() || inFile.stream().anyMatch(manifest -> hasRival(manifest, inFolder))) {
                    apart.add(own);
                } else {
                    together.addAll(inFile);
                }
            });
            if (!together.isEmpty()) {
                sets.add(new ManifestSet(folder, together));
            }
            sets.addAll(apart);
        });
        return sets;
    }

    private static Map<Path, List<Manifest>> grouped(List<Manifest> manifests, Function<Manifest, Path> by) {
        return manifests.stream().collect(Collectors.groupingBy(by, TreeMap::new, Collectors.toList()));
    }

    private static boolean hasRival(Manifest one, List<Manifest> all) {
        return all.stream()
                .anyMatch(other -> !other.file().equals(one.file())
                        && !one.name().isEmpty()
                        && other.kind().equals(one.kind())
                        && other.name().equals(one.name())
                        && other.namespace().equals(one.namespace())
                        && (one.scopes().isEmpty()
                                || other.scopes().isEmpty()
                                || !Collections.disjoint(one.scopes(), other.scopes())));
    }

    boolean isConfiguration() {
        return manifests.stream().allMatch(manifest -> manifest.kind().equals("Configuration"));
    }

    boolean hasConfiguration(String name) {
        return manifests.stream()
                .anyMatch(manifest -> manifest.kind().equals("Configuration")
                        && manifest.name().equals(name));
    }

    List<Path> files() {
        return manifests.stream().map(Manifest::file).distinct().toList();
    }

    /** App ids that together see each manifest. */
    List<String> appIds() {
        return Stream.concat(Stream.of(OTHER_APP), manifests.stream().flatMap(manifest -> manifest.scopes().stream()))
                .filter(appId -> !appId.isBlank())
                .distinct()
                .toList();
    }

    /** The namespaces that must be checked one by one; only the empty one, for all, unless there are several. */
    List<String> namespaces() {
        List<String> named = manifests.stream()
                .map(Manifest::namespace)
                .filter(namespace -> !namespace.isEmpty())
                .distinct()
                .toList();
        return named.size() > 1 ? named : List.of("");
    }
}
