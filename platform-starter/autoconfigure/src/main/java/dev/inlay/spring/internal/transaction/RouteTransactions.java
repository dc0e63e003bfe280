package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.call.RunTransactions;
import dev.inlay.internal.call.SupervisedRun;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** The routes of controllers that receive events. A request calls them, so no {@link SupervisedRun} knows their transactions. Thread-safe. */
final class RouteTransactions {

    private final Set<String> names = ConcurrentHashMap.newKeySet();

    void addRoutesOf(Object bean) {
        Class<?> type = ClassUtils.getUserClass(bean);
        if (AnnotatedElementUtils.hasAnnotation(type, Controller.class)) {
            ReflectionUtils.doWithMethods(
                    type,
                    method -> names.add(ClassUtils.getQualifiedMethodName(method, type)),
                    AttemptRollback::isRoute);
        }
    }

    /** Spring names a transaction after its method. */
    boolean has(TransactionExecution transaction) {
        return names.contains(Objects.toString(transaction.getTransactionName(), ""))
                && !transaction.isReadOnly()
                && !transaction.isNested()
                && SupervisedRun.current() == null;
    }

    /** @throws IllegalStateException if a route has returned normally, but its transaction was rolled back */
    void afterRollback(TransactionExecution transaction) {
        if (has(transaction) && transaction.isRollbackOnly() && !isHandlingException(transaction)) {
            throw RunTransactions.discarded(transaction.getTransactionName());
        }
    }

    /** After a normal return, Spring's advice forgets its transaction before it ends it. */
    private static boolean isHandlingException(TransactionExecution transaction) {
        try {
            return TransactionAspectSupport.currentTransactionStatus().equals(transaction);
        } catch (NoTransactionException hasReturned) {
            return false;
        }
    }
}
