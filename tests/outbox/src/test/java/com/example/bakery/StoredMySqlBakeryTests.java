package com.example.bakery;

import dev.inlay.formats.Fixture;
import dev.inlay.formats.bakery.StoredBakeryKit;
import dev.inlay.testkit.internal.server.MySqlServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** With calls through the database, the application starts only if it can open the mailbox table. */
@Tag("slow")
class StoredMySqlBakeryTests extends StoredBakeryKit {

    @Override
    protected List<String> load(Path folder) throws IOException {
        MySqlServer server = MySqlServer.shared(MySqlServer.Vendor.MYSQL);
        String database = server.createDatabase();
        server.execute("USE " + database + ";\n" + new Fixture("after-29c4e4d7/bakery-mysql.sql").text());
        return List.of(
                "--spring.datasource.url=" + server.jdbcUrl(database),
                "--inlay.cluster.store=mysql",
                "--inlay.cluster.calls=database");
    }
}
