package dev.inlay.spring.internal.store;

import dev.inlay.InlayRuntime;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.cluster.move.DataLocationException;
import dev.inlay.internal.cluster.move.DataMove;
import dev.inlay.spring.InlayProperties.Cluster.FormerStore;
import dev.inlay.spring.internal.runtime.RuntimePropertiesMapper;
import java.nio.file.Path;
import java.util.Map;

/** Keeps an application without a cluster from starting beside its data: in Redis while its files have data, or on a file that has moved. */
public record FormerFileCheck(RuntimePropertiesMapper mapper, StoreChoice choice, LocalFiles files) {

    /** @throws DataLocationException with the line that cures it */
    public void run(InlayRuntime runtime) {
        Path file = files.stateFile();
        ComponentManifest embedded = mapper.embeddedStore(runtime.app());
        if (files.areMoved()) {
            if (mapper.isDefaultUsed(embedded, runtime) && files.hasState()) {
                throw new DataLocationException(
                        "The data in " + file + " has been moved into a cluster, which this start does not have."
                                + " The file is outdated, and its tasks would run again.",
                        "Start with the database of that cluster, which under inlay run needs inlay.cluster.store.\nTo start without data, delete "
                                + file + "*. To use the outdated data, delete only " + files.moveMarker() + ".");
            }
        } else if (!files.properties().cluster().ignoreDataIn().contains(FormerStore.FILE)) {
            if (isInRedis(embedded.name(), "state", runtime) && choice.use().mayNeedStateStore() && files.hasState()) {
                throw leftBehind("state, jobs or workflows in " + file, "inlay.state.path=" + file);
            }
            if (isInRedis(RuntimePropertiesMapper.DEFAULT_BROKER, "pubsub", runtime) && files.hasEvents()) {
                throw leftBehind("events in " + files.eventFile(), "inlay.pubsub.embedded=true");
            }
        }
    }

    private boolean isInRedis(String name, String category, InlayRuntime runtime) {
        return mapper.isDefaultUsed(
                ComponentManifest.of(name, category + ".redis", "v1", Map.of(), ResourceSource.of("")), runtime);
    }

    private static DataLocationException leftBehind(String data, String keeping) {
        return new DataLocationException(
                "This application has " + data + ", but would now use its Redis instead.",
                "To keep using the file, set " + keeping + ".\n" + DataMove.IGNORE_FILE);
    }
}
