package dev.inlay.cli.workflow;

import dev.inlay.cli.local.FailedRequestException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Makes the requests for many workflows with a limited concurrency. */
final class Parallel {

    static final int CONCURRENCY = 8;

    interface Request<T, R> {
        R send(T item) throws FailedRequestException;
    }

    private Parallel() {}

    /**
     * Passes the results on in the order of the items, on the calling thread. A request that throws ends all.
     *
     * @param isWanted whether to begin another request
     */
    static <T, R> void forEach(List<T> items, Request<T, R> request, Consumer<R> results, BooleanSupplier isWanted)
            throws FailedRequestException {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            Deque<Future<R>> running = new ArrayDeque<>();
            Iterator<T> rest = items.iterator();
            while (true) {
                while (running.size() < CONCURRENCY && rest.hasNext() && isWanted.getAsBoolean()) {
                    T item = rest.next();
                    running.add(threads.submit(() -> request.send(item)));
                }
                if (running.isEmpty()) {
                    return;
                }
                results.accept(running.remove().get());
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof FailedRequestException failure) {
                throw failure;
            }
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FailedRequestException("interrupted");
        } finally {
            threads.shutdownNow();
        }
    }
}
