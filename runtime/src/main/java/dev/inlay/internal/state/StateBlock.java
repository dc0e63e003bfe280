package dev.inlay.internal.state;

import dev.inlay.component.MetadataField;
import dev.inlay.internal.block.BlockClients;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.BlockInstance;
import dev.inlay.internal.block.BlockManifests;
import dev.inlay.internal.block.BuildingBlock;
import dev.inlay.internal.block.NoSettings;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.contract.StateValues;
import dev.inlay.internal.pubsub.EventPreparation;
import dev.inlay.internal.pubsub.RawPublishClient;
import dev.inlay.internal.telemetry.ComponentObservation;
import dev.inlay.state.StateClient;
import dev.inlay.state.StateStore;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;

/**
 * The state building block.
 *
 * @param defaultStore the component name of the store that is used by default
 */
public record StateBlock(String defaultStore) implements BuildingBlock<NoSettings> {

    public static final ComponentObservation OBSERVATION =
            new ComponentObservation("state", "state", "An operation on a state store.");

    @Override
    public Map<String, List<MetadataField>> componentFields() {
        return Map.of(
                "state",
                List.of(
                        MetadataField.string("keyPrefix"),
                        MetadataField.bool("actorStateStore"),
                        MetadataField.aesKey("primaryEncryptionKey").asSensitive(),
                        MetadataField.aesKey("secondaryEncryptionKey").asSensitive(),
                        MetadataField.bool("encryptPlainValues"),
                        MetadataField.bool("encryptActorState"),
                        MetadataField.string("outboxPublishPubsub"),
                        MetadataField.string("outboxPublishTopic"),
                        MetadataField.string("outboxPubsub"),
                        MetadataField.bool("outboxDiscardWhenMissingState")));
    }

    @Override
    public List<ComponentObservation> observations() {
        return List.of(OBSERVATION);
    }

    @Override
    public List<Class<?>> applicationClients() {
        return List.of(StateClient.class);
    }

    @Override
    public NoSettings read(BlockManifests manifests) {
        return NoSettings.INSTANCE;
    }

    @Override
    public BlockInstance<NoSettings> create(BlockContext context, NoSettings settings) {
        for (ComponentHandle<StateStore> store : context.components().all(StateStore.class)) {
            KeyPrefix.warnIfNamespaceIsMissing(store.context());
            KeyPrefix.warnIfDaprHasAnotherCase(store.context());
            ValueCipher.announce(store.context());
        }
        StateOutbox outbox = new StateOutbox(context);
        StoreClient raw = StateClients.raw(context, defaultStore, outbox);
        EncryptionMigration migration = new EncryptionMigration(
                context.components(),
                new ActorStore(context.components(), context.actors().defaultStore()));
        // Not BlockInstance.reload: a changed store takes the place of the old one later, when it is ready.
        context.components().onChange(() -> {
            outbox.reload();
            migration.reload();
        });
        StateValues values = new StateValues(context.json());
        TransactionalClients.Factory transactional = ofCaller -> {
            RawStateClient joining = new TransactionalStoreClient(raw, ofCaller, false);
            return new TransactionalClients(
                    new DefaultStateClient(new TransactionalStoreClient(raw, ofCaller, true), values),
                    new DefaultStateClient(joining, values),
                    joining);
        };
        return new Instance(transactional.create(_ -> null).bean(), raw, transactional, outbox, migration);
    }

    private record Instance(
            StateClient typed,
            RawStateClient raw,
            TransactionalClients.Factory transactional,
            StateOutbox outbox,
            EncryptionMigration migration)
            implements BlockInstance<NoSettings> {

        @Override
        public List<Object> clients() {
            return List.of(typed, raw, transactional);
        }

        @Override
        public void connect(BlockClients blocks) {
            outbox.connect(blocks.client(RawPublishClient.class), blocks.client(EventPreparation.class));
        }

        @Override
        public Mono<Void> startInbound() {
            return Mono.fromRunnable(outbox::start).then(Mono.fromRunnable(migration::start));
        }

        @Override
        public Mono<Void> stopInbound() {
            return Mono.fromRunnable(migration::stop).then(outbox.stop());
        }
    }
}
