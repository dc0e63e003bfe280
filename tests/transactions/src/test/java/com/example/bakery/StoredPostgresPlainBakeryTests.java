package com.example.bakery;

import dev.inlay.formats.bakery.StoredPlainBakeryKit;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class StoredPostgresPlainBakeryTests extends StoredPlainBakeryKit {

    @Override
    protected List<String> load(Path folder) throws IOException, SQLException {
        return BakeryCluster.inPostgres("b3e8a4e5/plain-bakery-postgresql.sql");
    }
}
