package dev.inlay.component.sqlite.internal.name;

import dev.inlay.testkit.internal.peer.DaprdNeighbourKit;
import java.nio.file.Path;

/** daprd and the runtime find each other by one SQLite file. */
class DaprdNeighbourTests extends DaprdNeighbourKit {

    @Override
    protected String nameResolution(Path folder) {
        return "{component: sqlite, version: v1, configuration: {connectionString: \"%s\"}}"
                .formatted(folder.resolve("names.db"));
    }
}
