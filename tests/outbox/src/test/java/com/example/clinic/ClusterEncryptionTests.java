package com.example.clinic;

import com.example.runs.Server;
import dev.inlay.formats.clinic.EncryptionKit;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Three replicas that form a cluster in their database, with no property but the key. */
@Tag("slow")
@ParameterizedClass
@EnumSource(names = {"POSTGRESQL", "MARIADB"})
class ClusterEncryptionTests extends EncryptionKit {

    private final Server server;

    ClusterEncryptionTests(Server server) {
        this.server = server;
    }

    @Override
    protected Stores create(Path home) {
        String url = server.newDatabase();
        return new Stores(List.of("--spring.datasource.url=" + url), 3, payloads -> payloads.searchDatabase(url));
    }
}
