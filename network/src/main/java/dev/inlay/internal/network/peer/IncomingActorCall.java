package dev.inlay.internal.network.peer;

import java.util.concurrent.Executor;
import java.util.function.Function;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/** The server side of one {@code CallActor} or {@code CallActorReminder} on {@linkplain StreamReuse a reused stream}. */
final class IncomingActorCall<Q, A> implements CalleeStream.Call<Q> {

    private final Function<Q, Mono<A>> handler;
    private final IncomingCall.Caller<A> caller;
    private final Executor eventLoop;
    private final Disposable.Swap running = Disposables.swap();

    /** @param eventLoop that of the stream's connection */
    IncomingActorCall(Function<Q, Mono<A>> handler, IncomingCall.Caller<A> caller, Executor eventLoop) {
        this.handler = handler;
        this.caller = caller;
        this.eventLoop = eventLoop;
    }

    @Override
    public void execute(Q request) {
        running.update(handler.apply(request).subscribe(this::respond, this::fail));
    }

    /** On the event loop, so that the stream reads again before its next request arrives. A later call could otherwise overtake that one. */
    private void respond(A response) {
        eventLoop.execute(() -> {
            try {
                caller.send(response);
                caller.finish();
            } catch (RuntimeException e) {
                fail(e);
            }
        });
    }

    private void fail(Throwable error) {
        caller.fail(ServiceInvocationService.actorFailure(error));
    }

    /** The response has only one frame. */
    @Override
    public void onReady() {}

    @Override
    public void onCancelled() {
        running.dispose();
    }
}
