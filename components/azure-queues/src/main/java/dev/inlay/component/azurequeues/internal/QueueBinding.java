package dev.inlay.component.azurequeues.internal;

import com.azure.storage.common.policy.RequestRetryOptions;
import com.azure.storage.common.policy.RetryPolicyType;
import com.azure.storage.queue.QueueAsyncClient;
import com.azure.storage.queue.QueueClientBuilder;
import com.azure.storage.queue.QueueServiceVersion;
import dev.inlay.azure.internal.AzureAccount;
import dev.inlay.azure.internal.AzureCalls;
import dev.inlay.azure.internal.AzureFailure;
import dev.inlay.azure.internal.AzureHttp;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.InputBinding;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.InvalidComponentException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Sends to one queue, and reads it. */
final class QueueBinding implements InputBinding, OutputBinding {

    private static final Pattern NAME = Pattern.compile("(?=.{3,63}$)[a-z0-9]+(-[a-z0-9]+)*");

    private final String name;
    private final AzureAccount account;
    private final AzureCalls<QueueAsyncClient> calls;

    /** Apart from the sends, whose backlog must not delay the extension of a visibility timeout. */
    private final AzureCalls<QueueAsyncClient> reads;

    private final QueueWriter writer;
    private final QueueReader reader;
    private final Sinks.Empty<Void> closed = Sinks.empty();

    private QueueBinding(ComponentContext context) {
        name = context.metadata().get("queueName");
        if (!NAME.matcher(name).matches()) {
            throw new InvalidComponentException("queueName '" + name
                    + "' is not valid (expected: 3 to 63 lower-case letters, digits and single hyphens between them)");
        }
        account = new AzureAccount(context.metadata(), AzureAccount.Service.QUEUE);
        calls = new AzureCalls<>("queue " + address(), 3, context.time(), this::client, error -> null);
        writer = new QueueWriter(calls, context);
        reads = new AzureCalls<>("queue " + address(), 3, context.time(), this::client, error -> null);
        reader = new QueueReader(reads, context);
    }

    static Component of(ComponentContext context) {
        return new QueueBinding(context);
    }

    private QueueAsyncClient client() {
        QueueClientBuilder builder = new QueueClientBuilder()
                .endpoint(account.url())
                .queueName(name)
                .httpClient(AzureHttp.client())
                // The newest version is not in every region and emulator yet.
                .serviceVersion(QueueServiceVersion.V2025_01_05)
                .addPolicy(new CarriageReturns())
                .retryOptions(new RequestRetryOptions(RetryPolicyType.FIXED, 1, (Duration) null, null, null, null));
        account.logIn(builder::credential, builder::credential, builder::credential);
        return builder.buildAsyncClient();
    }

    /** A queue that exists is not created, so that no role is needed for that. */
    @Override
    public Mono<Void> init() {
        return calls.initial(QueueAsyncClient::getProperties)
                .then()
                .onErrorResume(AzureFailure.withStatus(404), missing -> calls.initial(QueueAsyncClient::create))
                .onErrorComplete(AzureFailure.withCode("QueueAlreadyExists"));
    }

    @Override
    public Mono<Void> ping() {
        return calls.once(0, QueueAsyncClient::getProperties).then();
    }

    @Override
    public List<String> operations() {
        return List.of("create");
    }

    @Override
    public Mono<BindingResponse> invoke(BindingRequest request) {
        return Mono.defer(() -> writer.send(request)).then(Mono.empty());
    }

    @Override
    public Mono<Void> read(Mono<Void> stop, Handler handler) {
        return reader.read(stop, handler).takeUntilOther(closed.asMono());
    }

    @Override
    public String address() {
        return account.address() + "/" + name;
    }

    @Override
    public Mono<Void> close() {
        return Mono.fromRunnable(closed::tryEmitEmpty).then(calls.close()).then(reads.close());
    }
}
