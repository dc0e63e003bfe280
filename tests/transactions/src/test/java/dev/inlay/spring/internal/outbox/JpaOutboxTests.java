package dev.inlay.spring.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.error.InlayException;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.actuator.ComponentHealth;
import dev.inlay.spring.internal.actuator.ComponentHealthCheck;
import dev.inlay.spring.outbox.Applications;
import dev.inlay.spring.outbox.Inbox;
import dev.inlay.spring.outbox.JpaShop.Orders;
import dev.inlay.spring.outbox.MissingTableException;
import dev.inlay.spring.outbox.TestBroker;
import dev.inlay.spring.outbox.UnsupportedDatabaseException;
import dev.inlay.time.TimeSource;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContextException;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

class JpaOutboxTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final PublishOptions SHOP = PublishOptions.DEFAULT.withKey("shop");

    private final Applications applications = new Applications();
    private final TestBroker broker = applications.broker;
    private final String database = "--spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

    @AfterEach
    void stop() {
        applications.close();
    }

    @Test
    void an_event_is_published_if_and_only_if_the_transaction_is_committed() {
        ConfigurableApplicationContext shop = applications.startJpa(database);
        Orders orders = shop.getBean(Orders.class);

        orders.place("1");
        assertThatExceptionOfType(IllegalStateException.class).isThrownBy(() -> orders.fail("2", SHOP));
        orders.place("3");

        awaitEvents("1", "3");
        assertThat(broker.messages.get(0).key()).isEqualTo("shop");
        await().atMost(LIMIT).until(() -> waiting(shop) == 0);
    }

    @Test
    void events_that_need_no_transaction_are_published_at_once() {
        ConfigurableApplicationContext shop = applications.startJpa(database);
        Orders orders = shop.getBean(Orders.class);

        shop.getBean(PublishClient.class).blocking().publish("pubsub", "orders", "without transaction");
        assertThat(orders.count()).isZero();
        assertThatExceptionOfType(IllegalStateException.class)
                .isThrownBy(() -> orders.fail("immediate", SHOP.immediately()));

        assertThat(broker.events()).containsExactly("without transaction", "counted", "immediate");
    }

    @Test
    void a_broker_that_is_down_does_not_affect_the_transaction_and_gets_the_events_later_in_order() {
        ConfigurableApplicationContext shop = applications.startJpa(database);
        Orders orders = shop.getBean(Orders.class);
        broker.rejects = message -> true;

        IntStream.range(0, 300).forEach(number -> orders.place("" + number));
        assertThat(waiting(shop)).isEqualTo(300);

        broker.rejects = message -> false;
        awaitEvents(IntStream.range(0, 300).mapToObj(String::valueOf).toArray(String[]::new));
    }

    @Test
    void events_that_the_broker_refuses_do_not_hold_up_others() {
        ConfigurableApplicationContext shop = applications.startJpa(database);
        Orders orders = shop.getBean(Orders.class);
        broker.rejects = message -> TestBroker.dataOf(message).startsWith("refused");

        IntStream.range(0, 300).forEach(number -> orders.place("refused " + number, PublishOptions.DEFAULT));
        orders.place("accepted", PublishOptions.DEFAULT);

        awaitEvents("accepted");
    }

    @Test
    void an_event_that_the_broker_does_not_confirm_does_not_hold_up_others() {
        ConfigurableApplicationContext shop = applications.startJpa(database, "--inlay.shutdown-grace=100ms");
        Orders orders = shop.getBean(Orders.class);
        broker.hangs = message -> TestBroker.dataOf(message).equals("slow");

        orders.place("slow", PublishOptions.DEFAULT);
        awaitEvents("slow");
        orders.place("other", PublishOptions.DEFAULT);

        // The slow one fails after 30 seconds.
        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(broker.events()).containsExactly("slow", "other"));
    }

    @Test
    void a_listener_that_runs_after_the_commit_publishes_at_once() {
        ConfigurableApplicationContext shop = applications.startJpa(database);

        shop.getBean(Orders.class).announce("committed");

        assertThat(broker.events()).containsExactly("committed");
    }

    @Test
    void the_caller_gets_the_errors_that_do_not_depend_on_the_broker() {
        ConfigurableApplicationContext shop = applications.startJpa(database);
        Orders orders = shop.getBean(Orders.class);

        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> orders.place("1", SHOP.withMetadata("ttlInSeconds", "soon")))
                .withMessageContaining("soon");

        assertThat(orders.count()).isZero();
    }

    @Test
    void events_wait_for_the_next_start_and_another_instance_publishes_them() {
        ConfigurableApplicationContext first = applications.startJpa(database);
        ConfigurableApplicationContext second = applications.startJpa(database);
        second.getBean(Orders.class).place("of the second");
        awaitEvents("of the second");

        broker.rejects = message -> true;
        first.getBean(Orders.class).place("of the first");
        first.close();
        broker.rejects = message -> false;

        awaitEvents("of the second", "of the first");
    }

    @Test
    void applications_that_share_a_database_do_not_take_each_others_events() {
        ConfigurableApplicationContext shop = applications.startJpa(database);
        ConfigurableApplicationContext billing = applications.startJpa(
                database, "--inlay.app-id=billing", "--inlay.components.invoices.type=pubsub.test");

        billing.getBean(TransactionTemplate.class)
                .executeWithoutResult(transaction ->
                        billing.getBean(PublishClient.class).blocking().publish("invoices", "invoices", "of billing"));
        awaitEvents("of billing");

        assertThat(shop.getBean(Orders.class).receive("event", "1")).isTrue();
        assertThat(billing.getBean(Orders.class).receive("event", "2")).isTrue();
    }

    @Test
    void a_transaction_of_an_unknown_database_accepts_only_an_immediate_event() {
        BlockingPublishClient publish = applications.startJpa(database).getBean(BlockingPublishClient.class);
        DataSource other = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID());

        new TransactionTemplate(new JdbcTransactionManager(other)).executeWithoutResult(transaction -> {
            assertThatIllegalStateException()
                    .isThrownBy(() -> publish.publish("pubsub", "orders", "refused"))
                    .withMessageContaining("PublishOptions.immediately()");
            publish.publish("pubsub", "orders", "at once", PublishOptions.DEFAULT.immediately());
        });

        assertThat(broker.events()).containsExactly("at once");
    }

    @Test
    void a_transaction_does_not_keep_the_payloads_of_its_events() {
        ConfigurableApplicationContext shop = applications.startJpa(database);
        Outbox outbox = shop.getBean(Outbox.class);

        new TransactionTemplate(shop.getBean(PlatformTransactionManager.class)).executeWithoutResult(transaction -> {
            WeakReference<PublishRequest> stored = store(outbox);

            await().atMost(LIMIT).until(() -> {
                System.gc();
                return stored.refersTo(null);
            });
        });

        await().atMost(LIMIT).untilAsserted(() -> assertThat(broker.events()).hasSize(1));
    }

    private static WeakReference<PublishRequest> store(Outbox outbox) {
        PublishRequest event = new PublishRequest(
                "pubsub",
                "orders",
                "1".getBytes(StandardCharsets.UTF_8),
                "text/plain",
                Map.of(),
                MessageHeaders.empty());
        outbox.ofWorkflows().offer(() -> event, Mono.empty()).block(LIMIT);
        return new WeakReference<>(event);
    }

    @Test
    void a_missing_table_is_an_error_that_says_how_to_create_it() {
        ConfigurableApplicationContext shop = applications.startJpa(database, "--inlay.outbox.create-tables=false");
        Orders orders = shop.getBean(Orders.class);

        assertThatExceptionOfType(MissingTableException.class)
                .isThrownBy(() -> orders.place("1"))
                .withMessageContaining("inlay_outbox")
                .withMessageContaining("inlay.outbox.create-tables")
                .withMessageContaining("CREATE TABLE inlay_outbox (");
        awaitProblem(shop, "inlay_outbox was missing");
    }

    private static ComponentHealth health(ConfigurableApplicationContext shop) {
        return new ComponentHealthCheck(
                        shop.getBean(InlayRuntime.class),
                        Duration.ofMinutes(1),
                        TimeSource.system(),
                        shop.getBean(OutboxLifecycle.class)::outbox)
                .check("outbox")
                .blockOptional()
                .orElseThrow();
    }

    private static void awaitProblem(ConfigurableApplicationContext shop, String problem) {
        await().atMost(LIMIT).untilAsserted(() -> {
            ComponentHealth health = health(shop);
            assertThat(health.status()).isEqualTo("UNKNOWN");
            assertThat(String.valueOf(health.details().get("problem"))).contains(problem);
        });
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void events_wait_for_a_table_that_is_created_later_and_the_health_names_the_missing_one(CapturedOutput log) {
        ConfigurableApplicationContext shop = applications.startJpa(database, "--inlay.outbox.create-tables=false");
        Orders orders = shop.getBean(Orders.class);
        JdbcTemplate administrator = shop.getBean(JdbcTemplate.class);
        Throwable error = catchThrowable(() -> orders.place("1"));
        administrator.execute(statements(String.valueOf(error.getMessage()), "inlay_outbox"));

        await().atMost(LIMIT).until(() -> log.getAll().contains("CREATE TABLE inlay_outbox_lease"));
        awaitProblem(shop, "inlay_outbox_lease is missing");
        orders.place("2");
        administrator.execute(statements(log.getAll(), "inlay_outbox_lease"));

        awaitEvents("2");
        await().atMost(LIMIT).until(() -> health(shop).status().equals("UP"));

        administrator.execute("DROP TABLE inlay_outbox");
        awaitProblem(shop, "inlay_outbox has been dropped");
    }

    private static String statements(String text, String table) {
        Matcher statement = Pattern.compile("CREATE TABLE " + table + " \\(.*?\\);", Pattern.DOTALL)
                .matcher(text);
        assertThat(statement.find()).isTrue();
        return statement.group();
    }

    @Test
    void an_application_does_not_start_with_a_database_that_cannot_have_an_outbox() {
        assertThatExceptionOfType(ApplicationContextException.class)
                .isThrownBy(() -> applications.startJpa(
                        "--spring.datasource.url=jdbc:sqlite::memory:",
                        "--spring.jpa.database-platform=org.hibernate.dialect.H2Dialect"))
                .havingRootCause()
                .isInstanceOf(UnsupportedDatabaseException.class)
                .withMessageContaining("SQLite")
                .withMessageContaining("PostgreSQL, MySQL, MariaDB or H2");
    }

    @Test
    void a_database_needs_no_limit_clause() {
        ConfigurableApplicationContext shop = applications.startJpa(database + ";MODE=MSSQLServer");

        shop.getBean(Orders.class).place("1");

        awaitEvents("1");
    }

    @Test
    void a_table_can_have_another_name() {
        ConfigurableApplicationContext shop =
                applications.startJpa(database, "--inlay.outbox.table=public.events", "--inlay.inbox.table=handled");

        shop.getBean(Orders.class).place("1");

        awaitEvents("1");
        assertThat(shop.getBean(JdbcTemplate.class).queryForList("SELECT id FROM events"))
                .hasSizeLessThan(2);
    }

    @Test
    void the_inbox_knows_an_event_after_the_commit_of_the_transaction_that_handled_it() {
        ConfigurableApplicationContext shop = applications.startJpa(database);
        Orders orders = shop.getBean(Orders.class);

        assertThat(orders.receive("event", "1")).isTrue();
        assertThat(orders.receive("event", "2")).isFalse();
        assertThatExceptionOfType(RuntimeException.class).isThrownBy(() -> orders.receive("other", "1"));
        assertThat(orders.receive("other", "3")).isTrue();
        assertThat(orders.count()).isEqualTo(2);

        assertThatExceptionOfType(IllegalStateException.class)
                .isThrownBy(() -> shop.getBean(Inbox.class).firstTime("event"))
                .withMessageContaining("@Transactional");
    }

    private void awaitEvents(String... events) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(broker.events()).isEqualTo(List.of(events)));
    }

    private static long waiting(ConfigurableApplicationContext shop) {
        Long count = shop.getBean(JdbcTemplate.class).queryForObject("SELECT COUNT(*) FROM inlay_outbox", Long.class);
        return count == null ? 0 : count;
    }
}
