package dev.inlay.internal.component;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.Fault;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.support.ErrorMessages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads manifests from files and folders. Unlike Dapr, which logs a warning and skips an invalid manifest, it throws
 * one exception with the faults of all files.
 *
 * <p>Blocks, so it must not be called on an event loop. Thread-safe.
 */
public final class ResourceLoader {

    private static final Logger LOG = LoggerFactory.getLogger(ResourceLoader.class);

    private static final long MAX_FILE_SIZE = 16 << 20;

    private final AppIdentity app;
    private final Set<String> loggedWarnings = ConcurrentHashMap.newKeySet();

    /** @param app the application; its namespace and app id decide which manifests apply */
    public ResourceLoader(AppIdentity app) {
        this.app = app;
    }

    /**
     * Reads these files and folders in their order. The files of a folder (.yaml and .yml in any case, not in subfolders) are read
     * by name. A file that is reached by two paths is read once. Skipped are empty documents, documents that are not
     * Dapr's (with a warning), and manifests for other namespaces or app ids.
     *
     * @throws InvalidManifestException with all faults: unreadable files, invalid YAML, invalid common fields, two
     *     resources with the same kind and name (except Configurations, which are merged)
     */
    public List<Resource> load(List<Path> paths) {
        List<Fault> faults = new ArrayList<>();
        List<Resource> resources = new ArrayList<>();
        for (Path file : files(paths, faults)) {
            byte[] content = read(file, faults);
            if (content != null) {
                resources.addAll(parse(file.toString(), content, faults));
            }
        }
        faults.addAll(duplicates(resources));
        if (!faults.isEmpty()) {
            throw new InvalidManifestException(faults);
        }
        return List.copyOf(resources);
    }

    private List<Path> files(List<Path> paths, List<Fault> faults) {
        List<Path> files = new ArrayList<>();
        Set<Path> seen = new LinkedHashSet<>();
        for (Path path : paths) {
            try {
                for (Path file : Files.isDirectory(path) ? manifestsIn(path) : List.of(path)) {
                    if (seen.add(file.toRealPath())) {
                        files.add(file);
                    }
                }
            } catch (IOException e) {
                faults.add(unreadable(path, e));
            }
        }
        return files;
    }

    private List<Path> manifestsIn(Path folder) throws IOException {
        List<Path> manifests = new ArrayList<>();
        try (Stream<Path> entries = Files.list(folder)) {
            List<Path> byName = entries.sorted(
                            Comparator.comparing(entry -> entry.getFileName().toString()))
                    .toList();
            for (Path entry : byName) {
                String name = entry.getFileName().toString().toLowerCase(Locale.ROOT);
                if (Files.isDirectory(entry)) {
                    continue;
                } else if (name.endsWith(".yaml") || name.endsWith(".yml")) {
                    manifests.add(entry);
                } else {
                    warnOnce(entry + " is not read: its name does not end in .yaml or .yml");
                }
            }
        }
        return manifests;
    }

    private static byte @Nullable [] read(Path file, List<Fault> faults) {
        try {
            if (Files.size(file) > MAX_FILE_SIZE) {
                faults.add(new Fault(
                        ResourceSource.of(file.toString()),
                        "",
                        "has " + Files.size(file) + " bytes (expected: at most " + MAX_FILE_SIZE + ")"));
                return null;
            }
            return Files.readAllBytes(file);
        } catch (IOException e) {
            faults.add(unreadable(file, e));
            return null;
        }
    }

    private static Fault unreadable(Path path, IOException e) {
        String problem = Files.exists(path)
                ? "cannot be read: " + ErrorMessages.of(e)
                : (path.isAbsolute()
                                ? "does not exist"
                                : "does not exist in " + Path.of("").toAbsolutePath())
                        + " (expected: a file, or a folder with .yaml or .yml files)";
        return new Fault(ResourceSource.of(path.toString()), "", problem);
    }

    /** The resources in the content of one file. Faults are added to the list. */
    List<Resource> parse(String location, byte[] content, List<Fault> faults) {
        List<Resource> resources = new ArrayList<>();
        for (YamlDocuments.Document document : YamlDocuments.parse(location, content, faults)) {
            Resource resource = resource(document, faults);
            if (resource != null && resource.isFor(app)) {
                resources.add(resource);
            }
        }
        return resources;
    }

    private @Nullable Resource resource(YamlDocuments.Document document, List<Fault> faults) {
        ResourceSource source = document.source();
        if (!(document.content() instanceof Map<?, ?> written)) {
            faults.add(new Fault(
                    source,
                    "",
                    "is " + ManifestFields.kindOf(document.content())
                            + " (expected: a map with apiVersion, kind, metadata and spec)"));
            return null;
        }
        Map<?, ?> content = withUsualNames(written);
        if (!isManifest(content, source, faults)) {
            return null;
        }
        Map<String, Object> body = ManifestBody.of(source, content, faults);
        if (body == null) {
            return null;
        }
        Resource resource = readEnvelope(body, source, faults);
        if (resource == null || resource.isFor(app)) {
            new KnownFields(source, false, faults, this::warnOnce).check(ScalarText.of(body.get("kind")), body);
        }
        return resource;
    }

    /** As in Dapr, the case of names does not matter. These two are read before the others. */
    private static Map<?, ?> withUsualNames(Map<?, ?> written) {
        Map<@Nullable Object, @Nullable Object> content = new LinkedHashMap<>();
        written.forEach((name, value) -> {
            String text = String.valueOf(name);
            content.put(
                    text.equalsIgnoreCase("kind") ? "kind" : text.equalsIgnoreCase("apiVersion") ? "apiVersion" : name,
                    value);
        });
        return content;
    }

    /** Whether a document is a manifest of Dapr. Other documents may be in the same folder. */
    private boolean isManifest(Map<?, ?> content, ResourceSource source, List<Fault> faults) {
        String apiVersion = ScalarText.of(content.get("apiVersion"));
        String kind = ScalarText.of(content.get("kind"));
        ResourceKind known = ResourceKind.of(kind);
        if (apiVersion.isEmpty() && known != null) {
            faults.add(new Fault(source, "apiVersion", "is missing (expected: dapr.io/v1alpha1)"));
            return false;
        } else if (kind.isEmpty() && apiVersion.startsWith(ResourceKind.GROUP)) {
            faults.add(new Fault(source, "kind", "is missing (expected: " + knownKinds() + ")"));
            return false;
        } else if (known != null && known.isIn(apiVersion)) {
            return true;
        }
        Fault slip = typoFault(source, apiVersion, kind);
        if (slip != null) {
            faults.add(slip);
            return false;
        }
        warnOnce(source + " is skipped: apiVersion '" + apiVersion + "' and kind '" + kind
                + "' are not known here (expected: dapr.io/v1alpha1 and " + knownKinds() + ")");
        return false;
    }

    /** The fault in a document that was probably meant for Dapr; null if it is another program's. */
    private static @Nullable Fault typoFault(ResourceSource source, String apiVersion, String kind) {
        if (ResourceKind.of(kind) == null) {
            String meant =
                    apiVersion.startsWith(ResourceKind.GROUP) ? SimilarNames.find(kind, ResourceKind.names()) : null;
            return meant == null
                    ? null
                    : new Fault(source, "kind", "'" + kind + "' is not known (did you mean " + meant + "?)");
        }
        boolean isOurs = apiVersion.startsWith(ResourceKind.GROUP)
                || SimilarNames.find(apiVersion, ResourceKind.allApiVersions()) != null;
        return isOurs
                ? new Fault(
                        source, "apiVersion", "'" + apiVersion + "' has no " + kind + " (expected: dapr.io/v1alpha1)")
                : null;
    }

    /** Logs each warning once, because folders are read repeatedly. */
    private void warnOnce(String warning) {
        if (loggedWarnings.add(warning)) {
            LOG.warn(warning);
        }
    }

    private static String knownKinds() {
        return "one of "
                + String.join(", ", ResourceKind.names().stream().sorted().toList());
    }

    /** Reads the fields that all kinds have. Adds faults and returns null if they are invalid. */
    static @Nullable Resource readEnvelope(Map<String, Object> body, ResourceSource source, List<Fault> faults) {
        int before = faults.size();
        ManifestFields fields = ManifestFields.of(source, body, faults);
        ManifestFields metadata = fields.child("metadata");
        ResourceKind kind = ResourceKind.of(fields.text("kind"));
        if (kind == null) {
            throw new IllegalArgumentException("not a manifest: " + source);
        }
        Resource resource = new Resource(
                kind,
                metadata.requiredText("name", "statestore"),
                metadata.text("namespace"),
                fields.texts("scopes"),
                body,
                source);
        return faults.size() == before ? resource : null;
    }

    private static List<Fault> duplicates(List<Resource> resources) {
        List<Fault> faults = new ArrayList<>();
        Map<String, Resource> seen = new HashMap<>();
        for (Resource resource : resources) {
            String identity = resource.kind() + " '" + resource.name() + "'";
            Resource first =
                    resource.kind() == ResourceKind.CONFIGURATION ? null : seen.putIfAbsent(identity, resource);
            if (first != null) {
                faults.add(new Fault(
                        resource.source(),
                        "metadata.name",
                        identity + " is already defined in " + first.source()
                                + " (expected: one definition; rename or delete one)",
                        resource.kind() == ResourceKind.COMPONENT ? daprDuplicateMessage(resource, first) : null));
            }
        }
        return faults;
    }

    private static String daprDuplicateMessage(Resource second, Resource first) {
        return "duplicate definition of Component name "
                + ComponentResources.readLeniently(second).displayName() + " with existing "
                + ComponentResources.readLeniently(first).displayName();
    }
}
