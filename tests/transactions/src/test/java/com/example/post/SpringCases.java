package com.example.post;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.inlay.spring.outbox.Inbox;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** Every call in every phase of Spring's transactions, directly and through a service with every propagation. */
record SpringCases(Office office) {

    /**
     * @param service the propagation of a service through which the calls are made; null for none
     * @param fails whether the service rolls back the transaction or the savepoint that it has begun
     */
    private record Case(Phase phase, @Nullable Propagation service, boolean fails) {

        /** Spring itself refuses the others. */
        boolean isPossible(String manager) {
            boolean isJpa = manager.equals("jpa");
            if (phase == Phase.AFTER_COMPLETION_IN_HIBERNATE) {
                return isJpa && service == null;
            }
            return phase == Phase.NO_TRANSACTION
                    ? service != Propagation.MANDATORY
                    : service != Propagation.NEVER && !(isJpa && service == Propagation.NESTED);
        }

        boolean beginsTransaction() {
            boolean needsOne = service == Propagation.REQUIRED || service == Propagation.NESTED;
            return service == Propagation.REQUIRES_NEW || (needsOne && phase == Phase.NO_TRANSACTION);
        }

        boolean isInTransaction() {
            return beginsTransaction() || (phase.isOpen && service != Propagation.NOT_SUPPORTED);
        }

        boolean isStored() {
            return !isInTransaction() || (!fails && (beginsTransaction() || phase.commits));
        }

        static List<Case> all() {
            List<Case> cases = new ArrayList<>();
            for (Phase phase : Phase.values()) {
                cases.add(new Case(phase, null, false));
                for (Propagation service : Propagation.values()) {
                    Case succeeding = new Case(phase, service, false);
                    cases.add(succeeding);
                    if (succeeding.beginsTransaction() || (service == Propagation.NESTED && phase.isOpen)) {
                        cases.add(new Case(phase, service, true));
                    }
                }
            }
            return cases;
        }

        @Override
        public String toString() {
            return phase + " " + service + (fails ? " fails" : "");
        }
    }

    /** @param manager the name of its bean */
    void check(String manager) {
        String group = office.newGroup();
        List<String> stored = new ArrayList<>();
        List<String> recorded = new ArrayList<>();
        for (Case each : Case.all()) {
            if (each.isPossible(manager)) {
                String name = group + " " + each;
                run(each, office.context().getBean(manager, PlatformTransactionManager.class), name);
                if (each.isStored()) {
                    stored.add(name);
                }
                if (each.isStored() && each.isInTransaction()) {
                    recorded.add(name);
                }
            }
        }

        for (Call call : Call.values()) {
            office.assertEffects(call, group, stored);
        }
        assertThat(office.sql().queryForList("SELECT id FROM inlay_inbox WHERE id LIKE ?", String.class, group + " %"))
                .containsExactlyInAnyOrderElementsOf(recorded);
    }

    /** Inlay does not see where the transactions of such a manager begin and end. */
    void checkManagerThatIsNoBean() {
        PlatformTransactionManager manager = new JdbcTransactionManager(office.pool());
        String group = office.newGroup();
        List<String> stored = new ArrayList<>();
        for (Phase phase : List.of(
                Phase.BODY_OF_ROLLBACK,
                Phase.AFTER_COMMIT,
                Phase.AFTER_COMMIT_LISTENER,
                Phase.AFTER_ROLLBACK_LISTENER)) {
            for (Case each : List.of(
                    new Case(phase, Propagation.REQUIRED, false),
                    new Case(phase, Propagation.REQUIRES_NEW, false),
                    new Case(phase, Propagation.REQUIRES_NEW, true))) {
                String name = group + " " + each;
                phase.run(
                        office.context(),
                        manager,
                        () -> inService(
                                each,
                                manager,
                                () -> Stream.of(Call.values()).forEach(call -> call.make(office.clients(), name))));
                if (each.isStored()) {
                    stored.add(name);
                }
            }
        }
        for (Call call : Call.values()) {
            office.assertEffects(call, group, stored);
        }
    }

    private static void inService(Case each, PlatformTransactionManager manager, Runnable calls) {
        new TransactionTemplate(
                        manager, new DefaultTransactionDefinition(each.service().value()))
                .executeWithoutResult(status -> {
                    calls.run();
                    if (each.fails()) {
                        status.setRollbackOnly();
                    }
                });
    }

    private void run(Case each, PlatformTransactionManager manager, String name) {
        List<String> returned = new ArrayList<>();
        Runnable calls = () -> {
            for (Call call : Call.values()) {
                call.make(office.clients(), name);
            }
            Inbox inbox = office.context().getBean(Inbox.class);
            if (each.isInTransaction()) {
                assertThat(inbox.firstTime(name)).isTrue();
            } else {
                assertThatIllegalStateException().isThrownBy(() -> inbox.firstTime(name));
            }
            returned.add(name);
        };
        Runnable work = each.service() == null ? calls : () -> inService(each, manager, calls);

        each.phase().run(office.context(), manager, work);

        assertThat(returned).as("Spring only logs the failure of a callback").containsExactly(name);
    }
}
