package dev.inlay.internal.actor.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorMethodException;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.OnActivate;
import dev.inlay.actor.OnDeactivate;
import dev.inlay.actor.ReadOnly;
import dev.inlay.actor.StateKey;
import dev.inlay.message.InvokeRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** The state of an actor class is what its successful calls have made of it, in memory and in the store. */
class ActorStateTests {

    private static final ActorKey CART = new ActorKey("Cart", "42");

    record Cart(List<String> items) {
        Cart with(String item) {
            List<String> more = new ArrayList<>(items);
            more.add(item);
            return new Cart(more);
        }
    }

    @Actor("Cart")
    interface Carts {
        int add(String item);

        int addInPlace(String item);

        int count();

        int addAndFail(String item);

        int addInPlaceAndFail(String item);

        int addWhileReading(String item);

        int addBoth(String item);

        void clear();

        Mono<Integer> addSlowly(String item);

        int addAndLookFromOutside(String item);

        int addAndFailWithin(String item);
    }

    @Actor("Cart")
    static class CartActor {
        private final ActorState<Cart> cart;
        private final ActorState<Integer> total;
        private final Outside outside;

        CartActor(ActorState<Cart> cart, @StateKey("total") ActorState<Integer> total, Outside outside) {
            this.cart = cart;
            this.total = total;
            this.outside = outside;
        }

        public int add(String item) {
            return cart.update(new Cart(List.of()), before -> before.with(item))
                    .items()
                    .size();
        }

        public int addInPlace(String item) {
            Cart current = cart.get().orElseThrow();
            current.items().add(item);
            return current.items().size();
        }

        public int count() {
            return cart.get().map(current -> current.items().size()).orElse(0);
        }

        public int addAndFail(String item) {
            add(item);
            throw new IllegalStateException("no " + item + " left");
        }

        public int addInPlaceAndFail(String item) {
            addInPlace(item);
            throw new IllegalStateException("no " + item + " left");
        }

        @ReadOnly
        public int addWhileReading(String item) {
            return add(item);
        }

        public int addBoth(String item) {
            total.update(0, before -> before + 1);
            return add(item);
        }

        public void clear() {
            cart.delete();
        }

        public Mono<Integer> addSlowly(String item) {
            add(item);
            return Mono.never();
        }

        public int addAndLookFromOutside(String item) {
            add(item);
            return outside.call.get();
        }

        public int addAndFailWithin(String item) {
            add(item);
            assertThatThrownBy(outside.call::get).isInstanceOf(ActorMethodException.class);
            return count();
        }

        @OnActivate
        void opened() {
            outside.events.add("opened");
        }

        @OnDeactivate
        void closed() {
            outside.events.add("closed");
        }
    }

    /** What an actor of these tests calls and reports to. */
    static final class Outside {
        final List<String> events = new CopyOnWriteArrayList<>();
        Supplier<Integer> call = () -> 0;
    }

    private final Outside outside = new Outside();
    private final LocalActors actors = new LocalActors(parameter -> outside, CartActor.class);
    private final Carts cart = actors.client.proxy(Carts.class, "42");

    @Test
    void changesAreInTheStoreWhenTheCallEnds() {
        cart.add("tea");
        assertThat(actors.state(CART)).isEqualTo(Map.of("state", "{\"items\":[\"tea\"]}"));
    }

    @Test
    void theNextActivationContinuesWithTheState() {
        cart.add("tea");
        actors.deactivate(CART);
        assertThat(cart.add("milk")).isEqualTo(2);
        assertThat(outside.events).containsExactly("opened", "closed", "opened");
    }

    @Test
    void stateIsReadOnceForEachActivation() {
        cart.add("tea");
        cart.add("milk");
        assertThat(actors.changes).containsExactly("read [state, total]", "save state", "save state");
    }

    @Test
    void changesOfSeveralValuesAreOneTransaction() {
        cart.addBoth("tea");
        assertThat(actors.changes).last().isEqualTo("save state, save total");
    }

    @Test
    void aFailedCallChangesNothing() {
        cart.add("tea");
        assertThatThrownBy(() -> cart.addAndFail("milk")).hasMessageContaining("no milk left");
        assertThat(cart.count()).isEqualTo(1);
        assertThat(actors.state(CART)).containsEntry("state", "{\"items\":[\"tea\"]}");
    }

    @Test
    void anObjectThatWasChangedItselfIsSaved() {
        cart.add("tea");
        actors.deactivate(CART);
        cart.addInPlace("milk");
        assertThat(actors.state(CART)).containsEntry("state", "{\"items\":[\"tea\",\"milk\"]}");
    }

    @Test
    void anObjectThatAFailedCallHasChangedItselfIsReadAgain() {
        cart.add("tea");
        assertThatThrownBy(() -> cart.addInPlaceAndFail("milk")).hasMessageContaining("no milk left");
        assertThat(cart.count()).isEqualTo(1);
    }

    @Test
    void aCallThatOnlyReadsWritesNothingEvenIfAnotherSdkHasFormattedTheStateDifferently() {
        actors.put(CART, "state", "{ \"unknown\": 1, \"items\": [\"tea\"] }");
        assertThat(cart.count()).isEqualTo(1);
        assertThat(actors.changes).containsExactly("read [state, total]");
    }

    @Test
    void deletedStateIsDeletedInTheStore() {
        cart.add("tea");
        cart.clear();
        assertThat(actors.state(CART)).isEmpty();
        assertThat(cart.count()).isZero();
    }

    @Test
    void aReadOnlyMethodCannotChangeTheState() {
        assertThatThrownBy(() -> cart.addWhileReading("tea"))
                .hasMessageContaining("can be changed only during a call, and not by @ReadOnly methods");
        assertThat(cart.count()).isZero();
    }

    @Test
    void aCallFailsIfItsChangesCannotBeSavedAndTheNextOneReadsTheStore() {
        cart.add("tea");
        actors.storeFailure = new IllegalStateException("the store is away");
        assertThatThrownBy(() -> cart.add("milk")).hasMessageContaining("the store is away");
        actors.storeFailure = null;
        actors.put(CART, "state", "{\"items\":[\"tea\",\"milk\",\"rice\"]}");
        assertThat(cart.count()).isEqualTo(3);
        await().untilAsserted(() -> assertThat(outside.events).containsExactlyInAnyOrder("opened", "closed", "opened"));
    }

    @Test
    void aCancelledCallChangesNothing() {
        cart.add("tea");
        Disposable call = cart.addSlowly("milk").subscribe();
        call.dispose();
        assertThat(cart.count()).isEqualTo(1);
    }

    @Test
    void aCallFromWithinACallSeesItsChangesAndIsSavedWithIt() {
        outside.call = () -> cart.add("milk");
        assertThat(cart.addAndLookFromOutside("tea")).isEqualTo(2);
        assertThat(actors.changes).containsExactly("read [state, total]", "save state");
    }

    @Test
    void aCallFromWithinACallThatFailsUndoesOnlyItsOwnChanges() {
        outside.call = () -> cart.addAndFail("milk");
        assertThat(cart.addAndFailWithin("tea")).isEqualTo(1);
        assertThat(actors.state(CART)).isEqualTo(Map.of("state", "{\"items\":[\"tea\"]}"));
    }

    @Test
    void stateThatCannotBeReadIsReportedWithItsKeyAndType() {
        actors.put(CART, "total", "{}");
        assertThatThrownBy(() -> cart.count())
                .isInstanceOf(ActorMethodException.class)
                .hasMessageContaining("the value 'total' in the state cannot be read as java.lang.Integer");
    }

    interface Shape {}

    record Circle(int radius) implements Shape {}

    @Actor("Drawing")
    static class DrawingActor {
        private final ActorState<Shape> shape;

        DrawingActor(ActorState<Shape> shape) {
            this.shape = shape;
        }

        public void draw() {
            shape.set(new Circle(3));
        }
    }

    @Test
    void stateThatCouldNeverBeReadAgainIsNotSaved() {
        LocalActors drawings = new LocalActors(DrawingActor.class);
        ActorKey drawing = new ActorKey("Drawing", "1");
        assertThatThrownBy(() -> drawings.client.blocking().invoke(drawing, "draw", null, Void.class))
                .hasMessageContainingAll(
                        "the value 'state'", Shape.class.getName() + " cannot be read", "@JsonTypeInfo");
        assertThat(drawings.state(drawing)).isEmpty();
    }

    @Test
    void aMethodThatRunsLongerThanItsCancelledCallKeepsItsOwnObject() throws InterruptedException {
        cart.add("tea");
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch cancelled = new CountDownLatch(1);
        outside.call = () -> {
            entered.countDown();
            while (cancelled.getCount() > 0) {
                Thread.onSpinWait();
            }
            return 0;
        };
        Disposable call = actors.host()
                .invoke(CART, new InvokeRequest("", "PUT", "addAndLookFromOutside"))
                .subscribe();
        entered.await();
        call.dispose();
        assertThat(cart.count()).isEqualTo(1);
        assertThat(outside.events).containsExactly("opened", "opened");
        cancelled.countDown();
        await().untilAsserted(() -> assertThat(outside.events).containsExactly("opened", "opened", "closed"));
    }
}
