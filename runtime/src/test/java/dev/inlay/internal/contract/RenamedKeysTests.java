package dev.inlay.internal.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.codec.JsonCodec;
import dev.inlay.time.TimeSource;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An actor does not start empty beside the state that it has stored under another name. */
class RenamedKeysTests {

    private final Deployments store = new Deployments();

    /** @param values as {@code Cart/total}; those that end with an s are texts, and the others numbers */
    private void deploy(Set<String> removed, String... values) {
        Contracts contracts = new Contracts(store, JsonCodec.standard(), TimeSource.system());
        contracts.confirmRemoval(removed);
        for (String value : values) {
            contracts.declare(Declaration.of(WorkKind.ACTOR, value.replaceFirst("/.*", "")), JsonCodec.standard());
            contracts.declare(
                    Declaration.of(WorkKind.ACTOR_STATE, value)
                            .withValue(value.endsWith("s") ? String.class : Long.class),
                    JsonCodec.standard());
        }
        contracts.publish().block();
        contracts.close();
        contracts.checkNamesOfActors();
    }

    @ParameterizedTest
    @CsvSource({"Cart/sum, @StateKey(\"total\"), Cart/total", "Basket/total, @Actor(\"Cart\"), Cart"})
    void aRenameIsRefusedUntilItIsConfirmedOnce(String renamed, String annotation, String removed) {
        deploy(Set.of(), "Cart/total");

        for (int start = 0; start < 2; start++) {
            assertThatThrownBy(() -> deploy(Set.of(), renamed))
                    .hasMessageContainingAll(annotation, "inlay.actors.removed=" + removed + ")");
        }
        assertThat(store.document.get()).doesNotContain(renamed);
        deploy(Set.of(removed), renamed);
        deploy(Set.of(), renamed);
        deploy(Set.of(), "Cart/total");
    }

    @Test
    void aNewKeyOrTypeBesideTheOldOneOrWithAnotherShapeIsNoRename() {
        deploy(Set.of(), "Cart/total");
        deploy(Set.of(), "Cart/total", "Cart/count", "Shelf/total");
        deploy(Set.of(), "Cart/notes", "Desk/notes");

        assertThat(store.document.get()).contains("Cart/count", "Shelf/total", "Cart/notes", "Desk/notes");
    }
}
