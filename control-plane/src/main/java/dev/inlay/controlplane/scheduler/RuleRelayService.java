package dev.inlay.controlplane.scheduler;

import com.google.protobuf.ByteString;
import dev.inlay.component.AppIdentity;
import dev.inlay.protocol.internal.rules.RuleRelayGrpc;
import dev.inlay.protocol.internal.rules.WatchRulesRequest;
import dev.inlay.protocol.internal.rules.WatchRulesResponse;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Relays the routing rules of subscriptions among the instances of each application. Thread-safe and non-blocking. */
final class RuleRelayService extends RuleRelayGrpc.RuleRelayImplBase {

    private final RuleRegistry registry;
    private final AppAuthorization authorization;
    private final Set<Call> calls = new HashSet<>();
    private boolean isShuttingDown;

    RuleRelayService(RuleRegistry registry, AppAuthorization authorization) {
        this.registry = registry;
        this.authorization = authorization;
    }

    @Override
    public synchronized void watchRules(WatchRulesRequest request, StreamObserver<WatchRulesResponse> caller) {
        Call call = new Call((ServerCallStreamObserver<WatchRulesResponse>) caller);
        call.instance.setOnReadyHandler(call::flush);
        call.instance.setOnCancelHandler(() -> cancelled(call));
        try {
            if (isShuttingDown) {
                throw SchedulerService.shuttingDown();
            }
            authorization.check(request.getNamespace(), request.getAppId());
            registry.add(new AppIdentity(request.getAppId(), request.getNamespace()), request.getRuleSet(), call);
            calls.add(call);
        } catch (StatusRuntimeException rejected) {
            caller.onError(rejected);
        }
    }

    private synchronized void cancelled(Call call) {
        if (calls.remove(call)) {
            registry.remove(call);
        }
    }

    /** Ends all calls without an update: their instances are still running. */
    synchronized void shutDown() {
        isShuttingDown = true;
        List<Call> open = List.copyOf(calls);
        calls.clear();
        open.forEach(call -> call.instance.onError(SchedulerService.shuttingDown()));
    }

    /** Keeps only the latest update for an instance that does not read. */
    private final class Call implements RuleRegistry.Watcher {

        private final ServerCallStreamObserver<WatchRulesResponse> instance;
        private @Nullable List<ByteString> unsent;

        Call(ServerCallStreamObserver<WatchRulesResponse> instance) {
            this.instance = instance;
        }

        @Override
        public void update(List<ByteString> others) {
            unsent = others;
            flush();
        }

        void flush() {
            synchronized (RuleRelayService.this) {
                List<ByteString> ruleSets = unsent;
                if (ruleSets != null && instance.isReady()) {
                    unsent = null;
                    instance.onNext(WatchRulesResponse.newBuilder()
                            .addAllRuleSets(ruleSets)
                            .build());
                }
            }
        }
    }
}
