package dev.inlay.component.local.internal.binding;

import static dev.inlay.binding.BindingException.invalidRequest;

import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.OutputBinding;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.binding.DataOrigin;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.file.ConfinedFolder;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.internal.support.ErrorMessages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Creates, reads, lists and deletes the files of one folder. */
final class LocalStorageBinding implements OutputBinding {

    private static final Logger LOG = LoggerFactory.getLogger(LocalStorageBinding.class);
    private static final int CONCURRENCY = 8;
    private static final List<String> SYSTEM_FOLDERS = List.of("/proc", "/sys", "/boot", "/var/run/secrets");

    private final Path rootPath;
    private final FileContent contents;
    private final Limiter calls;
    private volatile @Nullable ConfinedFolder folder;

    private LocalStorageBinding(String name, Path rootPath, FileContent contents) {
        this.contents = contents;
        this.rootPath = rootPath;
        this.calls = new Limiter("the calls of binding " + name, CONCURRENCY, QueueLimit.STANDARD);
    }

    static Component of(ComponentContext context) {
        if (context.metadata().find("fileName") != null) {
            LOG.warn("{}: fileName has no effect in a manifest; each request names its file", context.displayName());
        }
        try {
            return new LocalStorageBinding(
                    context.name(), Path.of(context.metadata().get("rootPath")), new FileContent(context));
        } catch (InvalidPathException e) {
            throw new InvalidComponentException("rootPath is not a path: " + e.getMessage());
        }
    }

    @Override
    public Mono<Void> init() {
        return blocking(0, () -> {
                    ConfinedFolder opened = new ConfinedFolder(rootPath);
                    check(opened.root());
                    Files.createDirectories(opened.root());
                    folder = opened;
                    return opened;
                })
                .then();
    }

    private static void check(Path root) throws IOException {
        for (String name : SYSTEM_FOLDERS) {
            // /var/run is usually a link to /run.
            if (root.startsWith(new ConfinedFolder(Path.of(name)).root())) {
                throw new InvalidComponentException("property rootPath points to a disallowed location: " + root
                        + " (expected: a folder outside of " + String.join(", ", SYSTEM_FOLDERS) + ")");
            }
        }
        if (Files.exists(root) && !Files.isDirectory(root)) {
            throw new InvalidComponentException("property rootPath represents a file and not a directory: " + root);
        }
    }

    @Override
    public List<String> operations() {
        return List.of("create", "get", "list", "delete");
    }

    @Override
    public Mono<BindingResponse> invoke(BindingRequest request) {
        String name = request.metadata().getOrDefault("fileName", "");
        int size = request.data().length;
        return switch (request.operation()) {
            case "create" ->
                DataOrigin.ask(origin -> blocking(
                        size,
                        () -> create(
                                name.isEmpty() ? UUID.randomUUID().toString() : name, contents.of(request, origin))));
            case "get" -> blocking(size, () -> new BindingResponse(ConfinedFolder.read(file(name)), Map.of()));
            case "list" -> blocking(size, () -> list(resolve(name)));
            case "delete" -> blocking(size, () -> delete(name)).then(Mono.empty());
            default -> Mono.error(invalidRequest("unsupported operation " + request.operation()));
        };
    }

    private BindingResponse create(String name, byte[] content) throws IOException {
        Path file = file(name);
        folder().write(file, content);
        return json(Map.of("fileName", folder().root().relativize(file).toString()));
    }

    private Path delete(String name) throws IOException {
        Path file = file(name);
        Files.delete(file);
        return file;
    }

    private static BindingResponse list(Path start) throws IOException {
        if (Files.isRegularFile(start)) {
            throw invalidRequest("unable to list files as the file specified is not a directory: " + start);
        }
        List<String> files = new ArrayList<>();
        addFiles(start, files, new AtomicLong());
        // Dapr's response for an empty folder is null.
        return json(files.isEmpty() ? null : files);
    }

    private static void addFiles(Path start, List<String> files, AtomicLong bytes) throws IOException {
        List<Path> entries;
        try (Stream<Path> listed = Files.list(start)) {
            entries = listed.filter(entry -> !ConfinedFolder.isUnfinished(entry))
                    .peek(entry -> BulkLimits.checkValue(
                            bytes.addAndGet(128 + 3L * entry.toString().length())))
                    .sorted()
                    .toList();
        }
        for (Path entry : entries) {
            if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                addFiles(entry, files, bytes);
            } else {
                files.add(entry.toString());
            }
        }
    }

    private Path file(String name) throws IOException {
        Path file = resolve(name);
        if (file.equals(folder().root())) {
            throw invalidRequest("the metadata fileName is missing, or names rootPath itself (expected: a file in it)");
        }
        return file;
    }

    private Path resolve(String name) throws IOException {
        // As in Dapr, an absolute name begins at rootPath.
        Path file = folder().resolve(name.replaceFirst("^/+", ""));
        if (file == null) {
            throw invalidRequest("the metadata fileName is not valid (expected: a name that does not leave rootPath,"
                    + " neither by .. nor by a symbolic link)");
        }
        return file;
    }

    private ConfinedFolder folder() {
        return Objects.requireNonNull(folder, "the binding is not initialised");
    }

    private static BindingResponse json(@Nullable Object value) {
        return new BindingResponse(JsonCodec.standard().encode(value), Map.of());
    }

    private <T> Mono<T> blocking(int bytes, Callable<T> work) {
        return calls.run(bytes, Mono.fromCallable(work).subscribeOn(Schedulers.boundedElastic()))
                .onErrorMap(
                        IOException.class,
                        error -> error instanceof NoSuchFileException missing
                                ? invalidRequest("file not found: " + missing.getFile())
                                : new IOException(ErrorMessages.of(error), error));
    }

    @Override
    public String address() {
        return rootPath.toString();
    }

    @Override
    public Mono<Void> close() {
        return Mono.fromRunnable(calls::close);
    }
}
