package dev.inlay.internal.network.peer;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.internal.peer.IncomingActorCalls;
import dev.inlay.internal.peer.RuntimeActorCalls;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Records the calls and reminders of actors, and lets an application respond to the calls. */
final class RecordingActors implements IncomingActorCalls, RuntimeActorCalls {

    final List<String> called = new CopyOnWriteArrayList<>();
    final List<String> reminded = new CopyOnWriteArrayList<>();
    private final AppChannel application;

    RecordingActors(AppChannel application) {
        this.application = application;
    }

    @Override
    public Mono<InvokeResponse> invoke(String type, String id, InvokeRequest request) {
        called.add(type + "/" + id);
        return application.invoke(request);
    }

    @Override
    public Flux<InvokeResponse> stream(String type, String id, InvokeRequest request) {
        return invoke(type, id, request).flux();
    }

    @Override
    public Mono<Void> remind(ActorReminder reminder) {
        return remind(reminder, null);
    }

    @Override
    public Mono<Void> remind(ActorReminder reminder, @Nullable AppIdentity sender) {
        reminded.add(reminder.name() + (sender == null ? "" : " by " + sender.appId()));
        return Mono.empty();
    }
}
