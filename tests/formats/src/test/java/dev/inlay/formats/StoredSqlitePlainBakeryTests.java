package dev.inlay.formats;

import dev.inlay.formats.bakery.StoredPlainBakeryKit;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/** A single instance, which keeps its jobs itself. */
class StoredSqlitePlainBakeryTests extends StoredPlainBakeryKit {

    @Override
    protected List<String> load(Path folder) throws IOException, SQLException {
        return BakeryStores.sqlite("b3e8a4e5/plain-bakery.sql", "b3e8a4e5/plain-bakery-h2.sql", folder);
    }
}
