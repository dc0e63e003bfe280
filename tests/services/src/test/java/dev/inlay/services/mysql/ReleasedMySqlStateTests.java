package dev.inlay.services.mysql;

import static dev.inlay.services.mysql.Stores.read;
import static dev.inlay.services.mysql.Stores.stored;
import static dev.inlay.services.mysql.Stores.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.state.Concurrency;
import dev.inlay.state.StateStore;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.internal.workflow.StoredWorkflowIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The tables that a release has created and written. Unlike those of daprd, they compare keys exactly. */
class ReleasedMySqlStateTests {

    private static final MySqlServer SERVER = MySqlServer.shared();
    private static final Path FIXTURE = Path.of("../formats/fixtures/cedbf669/state-mysql.sql");

    @RegisterExtension
    final Stores stores = new Stores();

    @Test
    void state_opens_with_its_values_etags_and_expiry_and_can_be_replaced() throws IOException {
        // MySQL has another name for it than MariaDB.
        String collation = SERVER.execute("SELECT collation_name FROM information_schema.collations"
                        + " WHERE collation_name IN ('utf8mb4_nopad_bin', 'utf8mb4_0900_bin') ORDER BY 1 DESC")
                .get(0);
        SERVER.execute("CREATE DATABASE released; USE released;\n"
                + Files.readString(FIXTURE).replace("utf8mb4_nopad_bin", collation));
        StateStore store = stores.open(SERVER.manifest("released"));

        assertThat(read(store, "shop||order")).isEqualTo("{\"product\":\"Grüntee\",\"count\":3}");
        assertThat(read(store, "shop||session")).isEqualTo("\"ann\"");
        assertThat(read(store, "shop||claim")).isEqualTo("7");
        assertThat(read(store, "shop||stock")).isEqualTo("[1,2]");
        assertThat(stored(store, "shop||picture").value().bytes()).containsExactly(0, -1, 't', 'e', 'a');
        assertThat(stored(store, "shop||picture").value().json()).isFalse();
        assertThat(stored(store, "shop||session").expiresAt()).isEqualTo("2036-12-24T11:08:25Z");
        assertThat(stored(store, "shop||order").expiresAt()).isNull();

        Calls.await(store.set(
                write("shop||order", "2", "216c79fb-0b4f-4cce-844a-6873601edcef", Concurrency.FIRST_WRITE, null)));
        Calls.await(store.set(write("shop||Order", "3")));
        assertThat(read(store, "shop||order")).isEqualTo("2");
    }

    @Test
    void the_index_of_workflows_opens_with_its_rows_and_tombstones_unless_it_is_newer() throws IOException {
        SERVER.execute("CREATE DATABASE released_index; USE released_index;\n"
                + Files.readString(Path.of("../formats/fixtures/after-cedbf669/workflow-index-mysql.sql")));
        StateStore store = stores.open(SERVER.manifest("released_index"));

        StoredWorkflowIndex.assertOpens(store);

        SERVER.execute("INSERT INTO released_index.state_workflow_version VALUES (99)");
        StoredWorkflowIndex.assertIsRefused(store);
    }
}
