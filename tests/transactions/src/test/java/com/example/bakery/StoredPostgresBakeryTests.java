package com.example.bakery;

import dev.inlay.formats.bakery.StoredBakeryKit;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class StoredPostgresBakeryTests extends StoredBakeryKit {

    @Override
    protected List<String> load(Path folder) throws IOException, SQLException {
        return BakeryCluster.inPostgres("after-29c4e4d7/bakery-postgresql.sql");
    }
}
