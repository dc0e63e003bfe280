package dev.inlay.internal.binding;

import dev.inlay.binding.BindingClient;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.BlockInstance;
import dev.inlay.internal.block.BlockManifests;
import dev.inlay.internal.block.BuildingBlock;
import dev.inlay.internal.block.NoSettings;
import dev.inlay.internal.telemetry.ComponentObservation;
import dev.inlay.internal.telemetry.ComponentObservation.Metric;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;

/** The building block for bindings. */
public final class BindingBlock implements BuildingBlock<NoSettings> {

    static final String ROUTE = "route";

    static final ComponentObservation OUTPUT =
            new ComponentObservation("bindings", "output_binding", "An operation of an output binding.");

    static final ComponentObservation INPUT = new ComponentObservation(
            "bindings",
            "inlay.bindings.delivery",
            new Metric("input_binding", ""),
            "The delivery of an event of an input binding to the application; the operation is the name of the binding.");

    @Override
    public Map<String, List<MetadataField>> componentFields() {
        return Map.of(
                "bindings",
                List.of(
                        MetadataField.string(Directions.FIELD),
                        MetadataField.string(ROUTE),
                        MetadataField.string(DeadLetterBinding.FIELD)));
    }

    @Override
    public List<ComponentObservation> observations() {
        return List.of(OUTPUT, INPUT);
    }

    @Override
    public List<Class<?>> applicationClients() {
        return List.of(BindingClient.class);
    }

    @Override
    public NoSettings read(BlockManifests manifests) {
        return NoSettings.INSTANCE;
    }

    @Override
    public BlockInstance<NoSettings> create(BlockContext context, NoSettings settings) {
        OutputCalls outputs = new OutputCalls(context);
        InputBindings inputs = new InputBindings(context, outputs);
        return new Instance(List.of(new DefaultBindingClient(outputs, context.json()), outputs, inputs), inputs);
    }

    private record Instance(List<Object> clients, InputBindings inputs) implements BlockInstance<NoSettings> {

        @Override
        public Mono<Void> startInbound() {
            return Mono.fromRunnable(inputs::start);
        }

        @Override
        public Mono<Void> stopInbound() {
            return inputs.stop();
        }

        @Override
        public Mono<Void> drainInbound() {
            return inputs.stop();
        }
    }
}
