package dev.inlay.spring.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.codec.TypeRef;
import dev.inlay.spring.data.StateRepository;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.state.StateOperation;
import dev.inlay.test.TestContract;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.data.annotation.Id;
import org.springframework.data.keyvalue.annotation.KeySpace;

/** After a change of its class, a value of state or an entity is read whole, or is refused and kept. */
@ValueTest
class ChangedStateTests {

    @Autowired
    BlockingStateClient state;

    @Autowired
    ConfigurableApplicationContext context;

    record Line(String product, int count) {}

    record Order(String id, long balance, List<Line> lines) {

        public int getSize() {
            return lines.size();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"id":"a","cents":500,"lines":[]}                                 | @JsonAlias("cents")
            {"id":"a","balance":1,"lines":[{"product_name":"tea","count":1}]} | lines[].product_name
            {"id":"a","balance":19.9,"lines":[]}                              | 'balance' was stored as double
            {"id":{"number":"a"},"balance":1,"lines":[]}                      | 'id' was stored as object
            {"id":"a","balance":1,"lines":["tea"]}                            | 'lines[]' was stored as String
            """)
    void stateThatAChangedClassWouldMisreadIsRefused(String stored, String message) {
        state.save("changed", stored.getBytes(StandardCharsets.UTF_8));

        assertThatThrownBy(() -> state.get("changed", Order.class)).hasMessageContaining(message);
    }

    record City(String name) {}

    record Cents(long value) {}

    record Parcel(City city, Cents price) {}

    @ParameterizedTest
    @ValueSource(strings = {"{\"city\":\"Bonn\"}", "{\"price\":500}"})
    void theCureForAScalarThatHasBecomeAValueObjectIsJsonValue(String stored) {
        state.save("parcel", stored.getBytes(StandardCharsets.UTF_8));

        assertThatThrownBy(() -> state.get("parcel", Parcel.class)).hasMessageContaining("@JsonValue");
    }

    @Test
    void aComputedPropertyIsNotTakenForTheFormerNameOfANewField() {
        state.save("older", "{\"balance\":1,\"lines\":[],\"size\":0}".getBytes(StandardCharsets.UTF_8));

        assertThat(state.get("older", Order.class)).contains(new Order(null, 1, List.of()));
    }

    record Orders(BlockingStateClient state) {

        Object read() {
            return List.of(state.get("order", Order.class), state.get("lines", new TypeRef<List<Line>>() {}));
        }
    }

    @KeySpace("ticket")
    record Ticket(@Id String id, String title) {}

    interface Tickets extends StateRepository<Ticket, String> {}

    /** Writes the contract of the present code. */
    private Path writeContract(Path folder) {
        Path file = folder.resolve("contract.yaml");
        checkContract(file, false);
        return file;
    }

    private void checkContract(Path file, boolean isBuildServer) {
        MutablePropertySources sources = context.getEnvironment().getPropertySources();
        sources.addFirst(new MapPropertySource("build", Map.of("CI", isBuildServer)));
        try {
            TestContract.assertCompatible(context, file.toString());
        } finally {
            sources.remove("build");
        }
    }

    @Test
    void theContractTestNamesAChangeOfStateOrOfAnEntity(@TempDir Path folder) throws IOException {
        Path file = writeContract(folder);
        Files.writeString(
                file,
                Files.readString(file).replace("product:", "article:").replace("entity ticket:", "entity issue:"));

        assertThatThrownBy(() -> checkContract(file, false))
                .hasMessageContainingAll(
                        "state Order",
                        "state List<Line>",
                        "@JsonAlias(\"article\")",
                        "its read fails",
                        "@KeySpace(\"issue\")");
    }

    @Test
    void aBuildServerAcceptsAContractFileThatLacksTypesOfState(@TempDir Path folder) throws IOException {
        Path file = writeContract(folder);
        String earlier = Files.readString(file).replaceAll("(?m)^(state|entity) .*\\n( .*\\n)*", "");
        Files.writeString(file, earlier);

        checkContract(file, true);

        assertThat(file).content().isEqualTo(earlier).doesNotContain("state Order");
    }

    record NewTicket(String id, String title, int priority) {}

    @Test
    void aRepositoryKeepsNewerFieldsAndRefusesARenamedOne(@Autowired Tickets tickets) {
        state.saveAll(
                Map.of("ticket:1", new NewTicket("1", "old", 7), "ticket:2", Map.of("id", "2", "subject", "old")));

        tickets.save(new Ticket("1", tickets.findById("1").orElseThrow().title() + "er"));

        assertThat(state.get("ticket:1", NewTicket.class)).contains(new NewTicket("1", "older", 7));
        assertThatThrownBy(() -> tickets.findById("2")).hasStackTraceContaining("@JsonAlias(\"subject\")");
    }

    record NewLine(String product, int count, String colour) {}

    record NewOrder(String id, long balance, List<NewLine> lines, String note) {}

    @ParameterizedTest
    @ValueSource(strings = {"save", "saveAll", "transaction"})
    void anOldClassKeepsTheFieldsThatANewOneHasWritten(String write) {
        List<NewLine> lines = List.of(new NewLine("tea", 1, "green"));
        state.save(write, new NewOrder("a", 500, lines, "urgent"));
        Order old = state.get(write, Order.class).orElseThrow();
        Order changed = new Order(old.id(), old.balance() + 1, old.lines());

        switch (write) {
            case "save" -> state.save(write, changed);
            case "saveAll" -> state.saveAll(Map.of(write, changed));
            default -> state.transaction(List.of(StateOperation.upsert(write, changed)));
        }

        assertThatThrownBy(() -> state.save(write, new Order("a", 0, List.of(new Line("tea", 2)))))
                .hasMessageContaining("lines[].colour");
        assertThat(state.get(write, NewOrder.class)).contains(new NewOrder("a", 501, lines, "urgent"));
    }
}
