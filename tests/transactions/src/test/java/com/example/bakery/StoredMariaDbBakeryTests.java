package com.example.bakery;

import dev.inlay.formats.bakery.StoredBakeryKit;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class StoredMariaDbBakeryTests extends StoredBakeryKit {

    @Override
    protected List<String> load(Path folder) throws IOException {
        return BakeryCluster.in(Vendor.MARIADB, "b3e8a4e5/bakery-mariadb.sql");
    }
}
