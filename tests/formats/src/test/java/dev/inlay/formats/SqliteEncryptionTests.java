package dev.inlay.formats;

import dev.inlay.formats.clinic.EncryptionKit;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;

/** The default files of a single instance, with the outbox in H2. */
@Tag("slow")
class SqliteEncryptionTests extends EncryptionKit {

    @Override
    protected Stores create(Path home) {
        String h2 = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;USER=sa";
        return new Stores(List.of("--spring.datasource.url=" + h2), 1, payloads -> {
            payloads.searchDatabase(h2);
            payloads.searchDatabase("jdbc:sqlite:" + home.resolve(".inlay/state/clinic.db"));
            payloads.searchDatabase("jdbc:sqlite:" + home.resolve(".inlay/events.db"));
        });
    }
}
