package dev.inlay.formats;

import dev.inlay.formats.bakery.StoredBakeryKit;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/** A single instance, which keeps its jobs itself. */
class StoredSqliteBakeryTests extends StoredBakeryKit {

    @Override
    protected List<String> load(Path folder) throws IOException, SQLException {
        Path file = LoadedStore.sqlite("after-29c4e4d7/bakery.sql", folder);
        return List.of(
                BakeryDatabase.load("sqlite"),
                "--inlay.components.pubsub.type=pubsub.sqlite",
                "--inlay.components.pubsub.metadata.connectionString=" + file,
                "--inlay.components.statestore.type=state.sqlite",
                "--inlay.components.statestore.metadata.connectionString=" + file,
                "--inlay.components.statestore.metadata.actorStateStore=true");
    }
}
