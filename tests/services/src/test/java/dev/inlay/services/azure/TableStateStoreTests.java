package dev.inlay.services.azure;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import com.azure.data.tables.models.TableEntity;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.state.StateStoreKit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TableStateStoreTests extends StateStoreKit {

    private final Azurite server = Azurite.shared();
    private final String name = server.newName();

    @Override
    protected StateStore createStore() {
        return Stores.table(server.table(name));
    }

    @Override
    protected StateStore createSecondClient() {
        return createStore();
    }

    private StateStore store() {
        return (StateStore) component();
    }

    /** An entity has at most a mebibyte with its keys, so the limit is lower. */
    @Override
    @Test
    public void values_of_a_mebibyte_are_kept() {
        StateStore store = store();
        byte[] largest = new byte[704 * 1024];
        new Random(1).nextBytes(largest);
        await(store.set(new StoreSet("app||large", StateValue.raw(largest))));

        assertThat(failureOf(store.set(new StoreSet("app||large", StateValue.raw(new byte[largest.length + 1])))))
                .hasMessageContaining("expected: at most 720896");
        assertThat(result(store.get(new StoreGet("app||large"))).value().bytes())
                .isEqualTo(largest);
    }

    @Test
    void entities_have_the_layout_of_dapr_where_dapr_has_one() {
        StateStore store = store();
        List.of("shop||order", "plain", "shop||a||1", "shop||a/b").forEach(key -> Stores.set(store, key, "{\"a\":1}"));

        assertThat(server.tableClient(name).listEntities())
                .allSatisfy(entity -> assertThat(entity.getProperty("Value")).isEqualTo("{\"a\":1}"))
                .map(entity -> entity.getPartitionKey() + " " + entity.getRowKey())
                .containsExactlyInAnyOrder(
                        "shop order",
                        "plain ",
                        "shop a||1",
                        "shop ||c14cddc033f64b9dea80ea675cf280a015e672516090a5626781153dc68fea11");
    }

    @Test
    void text_beyond_the_limit_of_a_property_is_in_binary_parts_until_it_is_replaced() {
        StateStore store = store();
        Stores.set(store, "shop||k", "x".repeat(65_537));

        TableEntity entity = server.tableClient(name).getEntity("shop", "k");
        assertThat(entity.getProperty("Value")).isEqualTo(2);
        assertThat((byte[]) entity.getProperty("Bytes0")).hasSize(65_536);
        assertThat((byte[]) entity.getProperty("Bytes1")).containsExactly('x');

        Stores.set(store, "shop||k", "x".repeat(32_768));
        assertThat(server.tableClient(name).getEntity("shop", "k").getProperties())
                .containsEntry("Value", "x".repeat(32_768))
                .doesNotContainKey("Bytes0");
    }

    @Test
    void a_key_is_the_same_in_a_url_and_in_a_body() {
        String row = "ü o'k+1 %41";
        server.tableClient(name).createEntity(new TableEntity("it's", row).addProperty("Value", "1"));
        assertThat(Stores.get(store(), "it's||" + row)).isEqualTo("1");

        Stores.set(store(), "it's||" + row, "2");
        await(store().set(Stores.text(
                "it's||" + row,
                "3",
                result(store().get(new StoreGet("it's||" + row))).etag())));
        assertThat(server.tableClient(name).listEntities())
                .map(entity -> entity.getRowKey() + " " + entity.getProperty("Value"))
                .containsExactly(row + " 3");

        await(store().delete(new StoreDelete("it's||" + row)));
        assertThat(server.tableClient(name).listEntities()).isEmpty();
    }

    @Test
    void text_that_looks_like_another_type_stays_text() {
        for (String text : List.of(
                "2025-03-01T10:00:00.500Z", "007", "1.50", "NaN", "0b9c1c52-3c5e-4e0a-9d3b-1f6a2f0f8a11", " a ")) {
            Stores.set(store(), "shop||k", text);
            assertThat(Stores.get(store(), "shop||k")).isEqualTo(text);
        }
    }

    @Test
    void with_cosmos_db_a_key_without_prefix_has_the_row_key_of_dapr() {
        StateStore store = TestManifest.of("state.azure.tablestorage")
                .with(server.table(name))
                .with("cosmosDbMode", "true")
                .create(StateStore.class);
        await(store.init());
        Stores.set(store, "plain", "1");

        assertThat(server.tableClient(name)
                        .getEntity("plain", "_dapr_empty_row_key_value_")
                        .getProperty("Value"))
                .isEqualTo("1");
        await(store.close());
    }

    @Test
    void a_table_that_is_gone_is_an_error_and_no_absent_value() {
        server.tableClient(name).deleteTable();

        assertThat(failureOf(store().get(new StoreGet("shop||k")))).hasMessageContaining("TableNotFound");
    }

    @Test
    void a_wrong_key_is_named_although_azure_refuses_it_in_xml() {
        Map<String, String> fields = new HashMap<>(Azurite.shared().table("orders"));
        fields.put("accountKey", "QkFEQVpVUkVLRVk=");
        StateStore store = Stores.table(fields);

        assertThat(failureOf(store.init()))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageContainingAll("403", "check the key");
        assertThat(failureOf(store.get(new StoreGet("a||k")))).hasMessageContaining("403");
        await(store.close());
    }
}
