package dev.inlay.controlplane.dashboard.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.instance.LocalProcess;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The applications that {@code inlay run} has started on this machine. Each run writes a file with its applications and
 * removes it at its end. Blocks while it reads. Thread-safe.
 */
public final class LocalRuns {

    private static final Logger LOG = LoggerFactory.getLogger(LocalRuns.class);

    private final Path folder;
    private final LongPredicate isAlive;
    private final ObjectMapper json = new ObjectMapper();

    /**
     * @param folder the folder with the files of the runs; it may be missing
     * @param isAlive whether the process with an id exists; a run that was killed leaves its file behind, and sometimes its
     *     applications
     */
    public LocalRuns(Path folder, LongPredicate isAlive) {
        this.folder = folder;
        this.isAlive = isAlive;
    }

    /** The instances that run now, in the order of their app ids. A file that cannot be read is left out. */
    public List<Instance> instances() {
        List<Instance> found = new ArrayList<>();
        read().forEach((file, run) -> {
            try {
                for (JsonNode app : run.path("apps")) {
                    if (isRunning(app)) {
                        found.add(instance(run.path("name").asText(), app));
                    }
                }
            } catch (DateTimeException e) {
                LOG.warn("{} cannot be read: {}", file, e.toString());
            }
        });
        found.sort(Comparator.comparing(Instance::appId).thenComparing(Instance::started));
        return found;
    }

    /** Whether a run or an application that it has left behind is running. */
    public boolean isAnyRunning() {
        return read().values().stream()
                .anyMatch(run -> isRunning(run) || elements(run, "apps").anyMatch(this::isRunning));
    }

    /** The process ids of the runs that an application belongs to, even if it has ended. */
    List<Long> runsOf(String appId) {
        return read().values().stream()
                .filter(this::isRunning)
                .filter(run -> elements(run, "apps")
                                .anyMatch(app -> app.path("appId").asText().equals(appId))
                        || elements(run, "stopped").anyMatch(id -> id.asText().equals(appId)))
                .map(run -> run.path("pid").asLong())
                .toList();
    }

    /** What the runs have written, by file. Runs may end at this moment. */
    private Map<Path, JsonNode> read() {
        Map<Path, JsonNode> runs = new HashMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.json")) {
            for (Path file : files) {
                try {
                    runs.put(file, json.readTree(Files.readAllBytes(file)));
                } catch (NoSuchFileException e) {
                    LOG.debug("The run of {} has just ended", file);
                } catch (IOException e) {
                    LOG.warn("{} cannot be read: {}", file, e.toString());
                }
            }
        } catch (NoSuchFileException e) {
            LOG.debug("There are no runs in {}", folder);
        } catch (IOException e) {
            LOG.warn("The runs in {} cannot be read: {}", folder, e.toString());
        }
        return runs;
    }

    /** Whether the process of a run or of an application exists. */
    private boolean isRunning(JsonNode process) {
        return isAlive.test(process.path("pid").asLong());
    }

    private static Stream<JsonNode> elements(JsonNode run, String list) {
        return StreamSupport.stream(run.path(list).spliterator(), false);
    }

    /** The folder with the files of the runs. */
    Path folder() {
        return folder;
    }

    private static Instance instance(String run, JsonNode app) {
        return new Instance(
                "",
                app.path("appId").asText(),
                app.path("pid").asText(),
                Instant.parse(app.path("started").asText()),
                "127.0.0.1",
                app.path("appPort").asInt(),
                app.path("httpPort").asInt(),
                app.path("metricsPort").asInt(),
                new LocalProcess(
                        run,
                        app.path("directory").asText(),
                        texts(app.path("command")),
                        app.hasNonNull("logFile") ? Path.of(app.path("logFile").asText()) : null,
                        texts(app.path("resourcesPaths")).stream().map(Path::of).toList(),
                        texts(app.path("configPaths")).stream().map(Path::of).toList()));
    }

    private static List<String> texts(JsonNode list) {
        List<String> texts = new ArrayList<>();
        list.forEach(text -> texts.add(text.asText()));
        return texts;
    }
}
