package com.example.checkout;

import static com.example.runs.Instance.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.example.checkout.Checkout.Order;
import com.example.runs.Access;
import com.example.runs.Instance;
import com.example.runs.Server;
import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.BlockingActorClient;
import dev.inlay.job.JobOptions;
import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.workflow.WorkflowClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a transactional method does through any client happens if and only if the method commits. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TransactionContract {

    private HikariDataSource pool;
    private Instance app;
    private Clients clients;

    private final Server server;
    private final Access access;

    TransactionContract(Server server, Access access) {
        this.server = server;
        this.access = access;
    }

    /** Who calls the method, other than the application itself. */
    enum Caller {
        TASK,
        TASK_OF_CONFIGURATION,
        JOB,
        LISTENER,
        ACTIVITY;

        void submit(Instance app, Order order) {
            switch (this) {
                case TASK -> app.jobs().enqueue(Checkout.Methods.class, methods -> methods.task(order));
                case TASK_OF_CONFIGURATION ->
                    app.jobs().enqueue(Checkout.class, checkout -> checkout.taskOfConfiguration(order));
                case JOB -> app.jobs().schedule("order-" + order.id(), JobOptions.after(Duration.ZERO), order);
                case LISTENER -> app.bean(BlockingPublishClient.class).publish("pubsub", "orders", order);
                case ACTIVITY ->
                    app.workflows().start(Checkout.Purchase.class, order.id(), purchase -> purchase.run(order));
            }
        }
    }

    @BeforeAll
    void start(@TempDir Path home) {
        pool = Instance.pool(server.newDatabase(), 10);
        app = Instance.start(Checkout.class, access, pool, home, "inlay.pubsub.listener.retry.max-attempts=2");
        clients = app.bean(Clients.class);
        // A consumer group gets only the events that follow its creation.
        eventually(() -> assertThat(app.notes()
                        .query("SELECT 1 FROM inlay_pubsub_groups WHERE topic IN ('paid', 'orders', 'delegated')"))
                .hasSize(3));
    }

    @AfterAll
    void stop() {
        app.close();
        pool.close();
    }

    /** A later commit passes through the same queues, so what has not arrived with it never will. */
    private void awaitLaterCommit() {
        String marker = UUID.randomUUID().toString();
        app.notes().inTransaction(() -> clients.use(marker));
        eventually(() -> assertThat(clients.effects(marker)).isEqualTo(Clients.ALL));
    }

    private void assertLockedExactlyUntilTheEnd(Order order) {
        assertThat(app.bean(Checkout.Till.class).unlockedEarly).doesNotContain(order.id());
        assertThat(clients.isLocked(order.attempt(1)))
                .as("%s is still locked", order)
                .isFalse();
    }

    @Test
    void aRequestHasAllOfItsEffectsOrNone() {
        for (Ending ending : Ending.values()) {
            Order order = new Order("request-" + ending, ending);
            boolean commits = ending == Ending.COMMIT;

            Throwable failure =
                    catchThrowable(() -> app.bean(Checkout.Methods.class).request(order));

            assertThat(failure == null)
                    .as("%s returns, after %s", order, failure)
                    .isEqualTo(ending == Ending.COMMIT || ending == Ending.ROLLBACK_ONLY);
            assertLockedExactlyUntilTheEnd(order);
            awaitLaterCommit();
            eventually(() -> assertThat(clients.effects(order.attempt(1)))
                    .as("effects of %s", order)
                    .isEqualTo(commits ? Clients.ALL : Set.of()));
        }
    }

    @Test
    void aCheckedExceptionThatSpringCommitsAfterHasAllEffects() {
        Checkout.Methods methods = app.bean(Checkout.Methods.class);
        Order listed = new Order("listed", Ending.CHECKED_EXCEPTION);

        assertThatThrownBy(() -> methods.tolerantRequest(listed)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> methods.requestWithoutInbox("plain")).isInstanceOf(IOException.class);

        eventually(() -> assertThat(clients.effects(listed.attempt(1))).isEqualTo(Clients.ALL));
        eventually(
                () -> assertThat(clients.effects("plain")).containsExactlyInAnyOrder("state", "event", "task", "job"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"passing", "catching"})
    void aCheckedExceptionOfAServiceWithTheInboxDoesNotLoseTheEvent(String listener) {
        Order order = new Order(listener, Ending.CHECKED_EXCEPTION);

        app.bean(BlockingPublishClient.class).publish("pubsub", "delegated", order);

        eventually(() -> assertThat(clients.effects(order.attempt(2))).isEqualTo(Clients.ALL));
        assertThat(clients.effects(order.attempt(1))).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void anAttemptCommitsEverythingOrIsRepeatedWithoutAnyEffect(Caller caller) {
        List<Order> orders = Stream.of(Ending.values())
                .map(ending -> new Order(caller + "-" + ending, ending))
                .toList();

        orders.forEach(order -> caller.submit(app, order));

        for (Order order : orders) {
            String last = order.attempt(order.ending() == Ending.COMMIT ? 1 : 2);
            eventually(() ->
                    assertThat(clients.effects(last)).as("effects of %s", last).isEqualTo(Clients.ALL));
        }
        awaitLaterCommit();
        for (Order order : orders) {
            String other = order.attempt(order.ending() == Ending.COMMIT ? 2 : 1);
            assertThat(clients.effects(other)).as("effects of %s", other).isEmpty();
            assertLockedExactlyUntilTheEnd(order);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"blocking", "reactive", "readOnly"})
    void theClientsOfAnActorJoinItsTurn(String method) {
        Set<String> sent = Set.of("event", "task", "job");
        BlockingActorClient actors = app.bean(BlockingActorClient.class);
        ActorKey basket = new ActorKey("Basket", method);

        assertThatThrownBy(() -> actors.invoke(basket, method, method + "-failed", String.class))
                .hasMessageContaining("the basket is empty");
        actors.invoke(basket, method, method + "-saved", String.class);

        eventually(() -> assertThat(clients.effects(method + "-saved")).isEqualTo(sent));
        // A read-only method has no commit to wait for.
        eventually(() ->
                assertThat(clients.effects(method + "-failed")).isEqualTo(method.equals("readOnly") ? sent : Set.of()));
    }

    private void callCourier(String method, String argument) {
        app.bean(BlockingActorClient.class).invoke(new ActorKey("Courier", "one"), method, argument, String.class);
    }

    private String addressOf(String order) {
        return app.bean(WorkflowClient.class).result(order, String.class).block(Instance.LIMIT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"blocking", "reactive"})
    void theWorkflowClientOfAnActorJoinsItsTurn(String method) {
        assertThatThrownBy(() -> callCourier(method, method + "-delivery-failed"))
                .hasMessageContaining("the basket is empty");
        // Its refusal must not hold up the later calls.
        callCourier("signal", "absent-" + method);
        callCourier(method, method + "-delivery");

        assertThat(addressOf(method + "-delivery")).isEqualTo("home");
        assertThat(app.workflows().get(method + "-delivery-failed")).isNull();
        assertThatThrownBy(() -> callCourier(method, method + "-delivery")).hasMessageContaining("exists");
        eventually(() -> assertThat(app.failedTriggers())
                .filteredOn(failed -> failed.reason().contains("absent-" + method))
                .singleElement()
                .satisfies(failed -> assertThat(failed.reason()).contains("signal 'sendTo' was refused")));
    }

    @Test
    void aCallThatCannotJoinTheTurnOfAnActorNeedsImmediately() {
        assertThatThrownBy(() -> callCourier("save", "refused")).hasMessageContaining("StateClient.immediately()");
        assertThatThrownBy(() -> callCourier("deleteTask", "inlay.task:any"))
                .hasMessageContaining("immediately().delete");
        callCourier("save", "immediately");
        assertThatThrownBy(() -> callCourier("blocking", "immediately-failed"))
                .hasMessageContaining("the basket is empty");

        assertThat(clients.state.get("refused", String.class)).isEmpty();
        assertThat(clients.state.get("immediately", String.class)).contains("saved");
        assertThat(addressOf("immediately-failed")).isEqualTo("home");
    }

    @Test
    void aCheckedExceptionOfAnInheritedMethodOfAnActorCommitsNothing() {
        assertThatThrownBy(() -> callCourier("inherited", "inherited"))
                .hasMessageContaining("the provider does not answer");

        assertThat(clients.state.get("inherited", String.class)).isEmpty();
    }
}
