package dev.inlay.spring.values;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.BlockingActorClient;
import dev.inlay.codec.TypeRef;
import dev.inlay.error.InlayException;
import dev.inlay.spring.boot.Document;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** Values whose types say too little come back whole, too, or are refused. */
@ValueTest
class UnusualValueTests {

    private static final String DIGITS = "1234567890.1234567891";

    @Autowired
    BlockingStateClient state;

    @Autowired
    BlockingActorClient actors;

    @Autowired
    ActorClient proxies;

    @Autowired
    BlockingWorkflowClient workflows;

    @Workflow("Printing")
    static class Printing {

        @Run
        public String run(Document document) {
            return document.tree().toString();
        }
    }

    @Test
    void aNumberInATreeKeepsItsDigits() {
        Document document = Document.of(new BigDecimal(DIGITS));
        state.saveAll(Map.of("document", document, "node", document.tree()));
        String id = workflows.start(Printing.class, "printing", printing -> printing.run(document));

        assertThat(state.get("document", Document.class)).contains(document);
        assertThat(state.get("node", document.tree().getClass()).orElseThrow()).isEqualTo(document.tree());
        assertThat(workflows.result(id, String.class)).contains(DIGITS);
    }

    static final class Box<T> {
        public T content;
        private int version;
        private T former;

        @Override
        public String toString() {
            return content + " " + version + " " + former;
        }
    }

    @JsonAutoDetect(fieldVisibility = Visibility.ANY)
    static final class OpenBox<T> {
        private T content;
        private int version;
    }

    record Line(String product, BigDecimal price) {}

    @Test
    void aHiddenFieldOfAGenericClassIsRefusedIfItHasAValue() {
        Box<String> box = new Box<>();
        box.content = "tea";
        state.save("box", box);

        box.former = "coffee";
        assertThatThrownBy(() -> state.save("box", box)).hasMessageContaining("Box.former");
        box.version = 2;
        assertThatThrownBy(() -> state.save("box", List.of(box))).hasMessageContaining("Box.version");
    }

    @Test
    void aPrivateFieldOfAGenericClassThatTheMapperSeesComesBack() {
        OpenBox<Line> box = new OpenBox<>();
        box.content = new Line("tea", BigDecimal.TEN);
        box.version = 2;

        state.save("open", box);

        OpenBox<Line> read = state.get("open", new TypeRef<OpenBox<Line>>() {}).orElseThrow();
        assertThat(read.content).isEqualTo(box.content);
        assertThat(read.version).isEqualTo(2);
    }

    @JsonSubTypes(@JsonSubTypes.Type(value = CreditCard.class, name = "Card"))
    sealed interface Pay {}

    record CreditCard(String number) implements Pay {}

    enum Free implements Pay {
        STAFF
    }

    record Bill(List<Pay> pays) {}

    @Workflow("Paying")
    static class Paying {

        @Run
        public Bill run(Bill bill) {
            return bill;
        }
    }

    @Test
    void an_enum_in_a_sealed_type_comes_back() {
        Bill bill = new Bill(List.of(new CreditCard("4711"), Free.STAFF));
        state.saveAll(Map.of("bill", bill, "pay", Free.STAFF));

        assertThat(state.get("bill", Bill.class)).contains(bill);
        assertThat(state.get("pay", Pay.class)).contains(Free.STAFF);
        assertThat(workflows.result(workflows.start(Paying.class, "paying", paying -> paying.run(bill)), Bill.class))
                .isEqualTo(bill);
    }

    @Test
    void a_renamed_class_of_a_sealed_type_is_read_with_the_cure_of_the_message() {
        state.saveAll(Map.of("card", Map.of("number", "4711", "@subtype", "Card"), "cash", Map.of("@subtype", "Cash")));

        assertThat(state.get("card", Pay.class)).contains(new CreditCard("4711"));
        assertThatThrownBy(() -> state.get("cash", Pay.class)).hasMessageContaining("@JsonSubTypes");
    }

    interface Notebook {
        void note(Map<String, Object> attributes);
    }

    @Actor("Notebook")
    static class NotebookActor implements Notebook {

        @Override
        public void note(Map<String, Object> attributes) {}
    }

    @Test
    void a_map_of_objects_comes_back_whole_or_is_refused() {
        Map<String, Object> whole = Map.of("name", "tea", "price", new BigDecimal("19.90"), "tags", List.of(1, "a"));
        state.save("attributes", whole);
        assertThat(state.get("attributes", new TypeRef<Map<String, Object>>() {}))
                .contains(whole);

        Map<String, Object> lossy = Map.of("name", "tea", "id", 5L);
        for (Object value : List.of(lossy, List.of(lossy), Map.of("rows", List.of(lossy)))) {
            assertThatThrownBy(() -> state.save("attributes", value)).hasMessageContaining("is sent as Long");
        }
        assertThatThrownBy(() -> proxies.proxy(Notebook.class, "ann").note(lossy))
                .hasMessageContaining("is sent as Long");
    }

    record Folder(String name, Folder child, List<Folder> links) {}

    private static byte[] nested(int depth, String innermost) {
        return ("{\"name\":\"a\",\"links\":[],\"child\":".repeat(depth) + innermost + "}".repeat(depth))
                .getBytes(UTF_8);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 13, 450})
    void aChangedFieldOfStateIsNoticedAtAnyDepth(int depth) {
        state.save("renamed", nested(depth, "{\"title\":\"b\"}"));
        state.save("added", nested(depth, "{\"name\":\"b\",\"child\":null,\"links\":[],\"owner\":\"c\"}"));

        state.save("added", state.get("added", Folder.class).orElseThrow());

        assertThatThrownBy(() -> state.get("renamed", Folder.class)).hasMessageContaining("@JsonAlias(\"title\")");
        assertThat(state.get("added", Object.class).orElseThrow().toString()).contains("owner=c");
    }

    @Test
    void aNumberThatIsTooLongToBeReadIsRefused() {
        Line longest = new Line("1".repeat(2000), new BigDecimal("7".repeat(1000)));
        BigDecimal tooLong = new BigDecimal("7".repeat(500) + "." + "7".repeat(501));
        state.save("line", longest);

        for (Object value : List.of(new Line("tea", tooLong), Map.of("sum", tooLong), tooLong.unscaledValue())) {
            assertThatThrownBy(() -> state.save("line", value)).hasMessageContaining("cure: round it");
        }
        assertThatThrownBy(
                        () -> workflows.start(Printing.class, "long", printing -> printing.run(Document.of(tooLong))))
                .hasMessageContaining("cure: round it");
        assertThat(state.get("line", Line.class)).contains(longest);
    }

    @Actor(value = "Ledger", reentrant = true)
    static class Ledger {

        private static final ActorKey KEY = new ActorKey("Ledger", "1");

        private final ActorState<List<String>> entries;
        private final BlockingActorClient actors;

        Ledger(ActorState<List<String>> entries, BlockingActorClient actors) {
            this.entries = entries;
            this.actors = actors;
        }

        public void book(String innerMethod) {
            entries.update(new ArrayList<>(), all -> all).add("before " + innerMethod);
            assertThatThrownBy(() -> actors.invoke(KEY, innerMethod, null, Void.class))
                    .isInstanceOf(InlayException.class);
        }

        public void replace() {
            entries.set(List.of("failed"));
            throw new IllegalStateException("on purpose");
        }

        public void append() {
            entries.get().orElseThrow().add("failed");
            throw new IllegalStateException("on purpose");
        }

        public List<String> all() {
            return entries.get().orElseThrow();
        }
    }

    @Test
    void whatAFailedInnerCallHasChangedInPlaceIsNotSaved() {
        actors.invoke(Ledger.KEY, "book", "replace", Void.class);

        assertThatThrownBy(() -> actors.invoke(Ledger.KEY, "book", "append", Void.class))
                .hasMessageContaining("in place");

        assertThat(actors.invoke(Ledger.KEY, "all", null, String[].class)).containsExactly("before replace");
    }
}
