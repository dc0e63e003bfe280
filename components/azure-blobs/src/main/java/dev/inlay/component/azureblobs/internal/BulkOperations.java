package dev.inlay.component.azureblobs.internal;

import static dev.inlay.binding.BindingException.invalidRequest;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.azure.storage.blob.models.DeleteSnapshotsOptionType;
import dev.inlay.azure.internal.AzureCalls;
import dev.inlay.binding.BindingResponse;
import dev.inlay.internal.binding.Payload;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.internal.support.ErrorMessages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** One request for several blobs. A blob that fails has an {@code error} in its result, and does not stop the others. */
final class BulkOperations {

    private static final int MAX_CONCURRENCY = 64;

    private record Task(String name, Callable<Mono<Map<String, String>>> work) {}

    private final Container container;
    private final Blobs blobs;
    private final Payload request;
    private final int concurrency;

    BulkOperations(Container container, Blobs blobs, Payload request) {
        this.container = container;
        this.blobs = blobs;
        this.request = request;
        this.concurrency = Math.min(MAX_CONCURRENCY, request.number("concurrency", 10));
        if (concurrency < 1) {
            throw invalidRequest("concurrency must be greater than 0");
        }
    }

    /** Blocks. */
    Mono<BindingResponse> get() throws IOException {
        List<Task> tasks = new ArrayList<>();
        Set<String> named = new LinkedHashSet<>();
        for (Object value : request.items("items")) {
            Payload item = new Payload(value);
            named.add(item.text("blobName"));
            tasks.add(download(item.text("blobName"), item.text("filePath")));
        }
        String prefix = request.text("prefix");
        String folder = request.text("destinationDir");
        if (prefix.isEmpty() && tasks.isEmpty()) {
            throw invalidRequest("at least one of items or prefix is required");
        }
        if (!prefix.isEmpty()) {
            if (folder.isEmpty()) {
                throw invalidRequest("destinationDir is required when using prefix");
            }
            // Refuses the request as a whole if files are not allowed.
            blobs.folder();
        }
        return new Listings(container)
                .names(prefix)
                .flatMap(found -> run(Stream.concat(
                                tasks.stream(),
                                found.stream()
                                        .filter(name -> !named.contains(name))
                                        .map(name -> download(name, folder + "/" + name)))
                        .toList()));
    }

    private Task download(String name, String path) {
        return new Task(
                name,
                () -> path.isEmpty()
                        ? blobs.get(name)
                                .map(content -> content.bytes().length == 0
                                        ? Map.of()
                                        : Map.of("data", Base64.getEncoder().encodeToString(content.bytes())))
                        : blobs.download(name, path).thenReturn(Map.of("filePath", path)));
    }

    Mono<BindingResponse> create() {
        List<Task> tasks = new ArrayList<>();
        for (Object value : request.items("items")) {
            Payload item = new Payload(value);
            String name = Blobs.checked(item.find("blobName"));
            String data = item.find("data");
            String source = item.text("sourcePath");
            if (data == null && source.isEmpty()) {
                throw invalidRequest("item " + tasks.size() + " has no content (expected: data or sourcePath)");
            }
            Map<String, String> metadata = Map.of("contentType", item.text("contentType"));
            tasks.add(new Task(
                    name,
                    () -> blobs.put(name, data == null ? blobs.read(source) : data.getBytes(UTF_8), metadata)
                            .thenReturn(Map.of("blobURL", container.url(name)))));
        }
        if (tasks.isEmpty()) {
            throw invalidRequest("items array must not be empty");
        }
        return run(tasks);
    }

    Mono<BindingResponse> delete() {
        DeleteSnapshotsOptionType snapshots = Blobs.snapshots(request.text("deleteSnapshots"));
        List<String> names = new ArrayList<>();
        for (Object value : request.items("blobNames")) {
            if (!(value instanceof String name)) {
                throw invalidRequest("blobNames in the data is not valid (expected: an array of strings)");
            }
            names.add(name);
        }
        String prefix = request.text("prefix");
        if (prefix.isEmpty() && names.isEmpty()) {
            throw invalidRequest("at least one of prefix or blobNames is required");
        }
        return new Listings(container)
                .names(prefix)
                .flatMap(found -> run(Stream.concat(names.stream(), found.stream())
                        .distinct()
                        .map(name -> new Task(
                                name, () -> blobs.delete(name, snapshots).thenReturn(Map.of())))
                        .toList()));
    }

    private Mono<BindingResponse> run(List<Task> tasks) {
        // Results are counted as they come, so that none waits uncounted behind a slow one.
        Flux<Map.Entry<Integer, Map<String, String>>> results = Flux.range(0, tasks.size())
                .flatMap(index -> outcome(tasks.get(index)).map(outcome -> Map.entry(index, outcome)), concurrency);
        return BulkLimits.collect(
                        results,
                        entry -> 256
                                + entry.getValue().values().stream()
                                        .mapToLong(String::length)
                                        .sum())
                .map(all -> BlobBinding.json(
                        all.stream()
                                .sorted(Map.Entry.comparingByKey())
                                .map(Map.Entry::getValue)
                                .toList(),
                        Map.of("number", Integer.toString(all.size()))));
    }

    private static Mono<Map<String, String>> outcome(Task task) {
        return AzureCalls.start(task.work())
                .onErrorResume(error -> Mono.just(Map.of("error", ErrorMessages.of(error))))
                .map(fields -> {
                    Map<String, String> outcome = new LinkedHashMap<>(Map.of("blobName", task.name()));
                    outcome.putAll(fields);
                    return outcome;
                });
    }
}
