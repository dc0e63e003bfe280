package com.example.bakery;

import dev.inlay.formats.bakery.StoredBakeryKit;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class StoredMySqlBakeryTests extends StoredBakeryKit {

    @Override
    protected List<String> load(Path folder) throws IOException {
        return BakeryCluster.in(Vendor.MYSQL, "after-29c4e4d7/bakery-mysql.sql");
    }
}
