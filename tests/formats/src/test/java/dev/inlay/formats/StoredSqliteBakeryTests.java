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
        return BakeryStores.sqlite("after-29c4e4d7/bakery.sql", "after-29c4e4d7/bakery-h2.sql", folder);
    }
}
