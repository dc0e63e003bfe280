package dev.inlay.component.mysql.internal;

import dev.inlay.internal.sql.Session;
import dev.inlay.state.Concurrency;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The operations of one call, which are applied all or none. */
record StateChange(List<StoreOperation> operations, List<ExpectedValue> expected) {

    /** Transactions that lock keys in the same order rarely deadlock. The operations of one key keep their order. */
    static StateChange sorted(List<StoreOperation> operations, List<ExpectedValue> expected) {
        return new StateChange(
                operations.stream()
                        .sorted(Comparator.comparing(StoreOperation::key))
                        .toList(),
                expected);
    }

    static boolean hasCondition(StoreOperation operation) {
        return operation.etag() != null
                || (operation instanceof StoreSet set && set.concurrency() == Concurrency.FIRST_WRITE);
    }

    Stream<String> keys() {
        return Stream.concat(
                operations.stream().map(StoreOperation::key), expected.stream().map(ExpectedValue::key));
    }

    long bytes() {
        return operations.stream()
                .mapToLong(operation -> operation.key().length()
                        + (operation instanceof StoreSet set ? set.value().bytes().length : 0L))
                .sum();
    }

    /** Whether it needs no transaction around {@link #applyTo}. */
    boolean isOneOperation() {
        return expected.isEmpty() && operations.size() < 2;
    }

    /** With statements for each operation. Blocks. */
    boolean applyTo(StateTable table, Session session) throws SQLException {
        for (ExpectedValue each : expected) {
            table.require(session, each);
        }
        for (StoreOperation each : operations) {
            table.apply(session, each);
        }
        return true;
    }
}
