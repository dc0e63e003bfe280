package dev.inlay.test;

import dev.inlay.binding.BindingComponent;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.InputBinding;
import dev.inlay.binding.OutputBinding;
import java.net.ConnectException;
import java.util.List;
import reactor.core.publisher.Mono;

/**
 * Takes the place of a binding, with its directions and operations.
 *
 * @param original is initialized and read only if it is live
 * @param isLive whether the original needs nothing but the time
 */
record FakeBinding(
        BindingComponent original,
        boolean isLive,
        String name,
        TestBindings.Calls calls,
        TestFaults.Fault fault,
        VirtualScheduler scheduler)
        implements InputBinding, OutputBinding {

    /** For a binding that learns its operations from its process. */
    private static final List<String> USUAL_OPERATIONS = List.of("create", "get", "delete", "list");

    @Override
    public Mono<Void> init() {
        return isLive ? original.init() : Mono.empty();
    }

    @Override
    public Mono<Void> ping() {
        return Mono.defer(() -> fault.rejectsCall() ? Mono.error(unavailable()) : Mono.empty());
    }

    @Override
    public Mono<Void> close() {
        return isLive ? original.close() : Mono.empty();
    }

    @Override
    public boolean isReadable() {
        return original instanceof InputBinding;
    }

    @Override
    public Mono<Void> read(Mono<Void> stop, Handler handler) {
        if (!isLive) {
            return stop;
        }
        return ((InputBinding) original).read(stop, event -> Mono.defer(fault::whenAvailable)
                .then(scheduler.unattended(
                        Mono.defer(() -> scheduler.isEndingTest() ? Mono.empty() : handler.handle(event)))));
    }

    @Override
    public List<String> operations() {
        if (!(original instanceof OutputBinding output)) {
            return List.of();
        }
        return output.operations().isEmpty() ? USUAL_OPERATIONS : output.operations();
    }

    @Override
    public Mono<BindingResponse> invoke(BindingRequest request) {
        return scheduler.work(
                () -> "a call of the component '" + name + "'",
                Mono.defer(() ->
                        fault.rejectsCall() ? Mono.error(unavailable()) : Mono.justOrEmpty(calls.answer(request))));
    }

    private ConnectException unavailable() {
        return new ConnectException("the test has made '" + name + "' unavailable");
    }
}
