package dev.inlay.spring.internal.workflow;

import dev.inlay.internal.sql.SqlFormat;
import dev.inlay.spring.internal.inbox.InboxTable;
import dev.inlay.spring.internal.outbox.OutboxTable;
import dev.inlay.spring.internal.outbox.RelayLease;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import dev.inlay.spring.internal.transaction.TableSchema;
import dev.inlay.testkit.internal.Proxies;
import java.util.List;
import java.util.Objects;
import org.springframework.test.util.ReflectionTestUtils;
import reactor.core.publisher.Mono;

/** The formats of the tables that the starter has in an application's database. */
public final class OutboxFormats {

    private OutboxFormats() {}

    public static List<SqlFormat> all(String product) {
        return List.of(
                of(product, OutboxTable.class, "inlay_outbox"),
                of(product, RelayLease.class, "inlay_outbox_lease"),
                of(product, InboxTable.class, "inlay_inbox"),
                of(product, ActivityTable.class, ActivityTable.NAME));
    }

    private static SqlFormat of(String product, Class<?> owner, String table) {
        // A format depends only on the name of the product.
        SqlDatabase database = Proxies.proxy(SqlDatabase.class, (proxy, method, arguments) -> Mono.just(product));
        List<?> definition = (List<?>) Objects.requireNonNull(ReflectionTestUtils.getField(owner, "DEFINITION"));
        TableSchema schema = new TableSchema(
                database,
                false,
                table,
                List.of(definition.stream().map(String::valueOf).toList()));
        Mono<SqlFormat> format = ReflectionTestUtils.invokeMethod(schema, "format");
        return Objects.requireNonNull(format).blockOptional().orElseThrow();
    }
}
