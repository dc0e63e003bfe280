package com.example.bakery;

import com.example.runs.Postgres;
import dev.inlay.formats.Fixture;
import dev.inlay.formats.bakery.StoredBakeryKit;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** With calls through the database, the application starts only if it can open the mailbox table. */
@Tag("slow")
class StoredPostgresBakeryTests extends StoredBakeryKit {

    @Override
    protected List<String> load(Path folder) throws IOException, SQLException {
        String url = Postgres.newDatabase();
        try (Connection database = DriverManager.getConnection(url)) {
            new Fixture("after-29c4e4d7/bakery-postgresql.sql").loadInto(database);
        }
        return List.of(
                "--spring.datasource.url=" + url, "--inlay.cluster.store=postgresql", "--inlay.cluster.calls=database");
    }
}
