package dev.inlay.component.azuretables.internal;

import com.azure.data.tables.TableAsyncClient;
import com.azure.data.tables.TableClientBuilder;
import com.azure.data.tables.models.TableEntity;
import com.azure.data.tables.models.TableEntityUpdateMode;
import com.azure.data.tables.models.TableServiceException;
import dev.inlay.azure.internal.AzureAccount;
import dev.inlay.azure.internal.AzureCalls;
import dev.inlay.azure.internal.AzureFailure;
import dev.inlay.azure.internal.AzureHttp;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.state.TtlRefusal;
import dev.inlay.state.Concurrency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Keeps each value in an entity of Azure Table Storage, or of Azure Cosmos DB for Table. */
final class TableStateStore implements StateStore {

    private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9]{2,62}");
    private static final Pattern COSMOS_NAME = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9_.-]{0,253}");

    /** Azure would read other text as a wildcard, or refuse it. */
    private static final Pattern ETAG = Pattern.compile("W/\"[!#-~]+\"");

    private static final Predicate<Throwable> NOT_FOUND = AzureFailure.withCode("ResourceNotFound", "EntityNotFound");
    private static final Predicate<Throwable> CONFLICT =
            NOT_FOUND.or(AzureFailure.withStatus(412)).or(AzureFailure.withCode("EntityAlreadyExists"));

    private final String name;
    private final boolean isCosmos;
    private final boolean createsTable;
    private final AzureAccount account;
    private final AzureCalls<TableAsyncClient> calls;
    private final TtlRefusal ttlRefusal;

    private TableStateStore(ComponentContext context) {
        ComponentMetadata metadata = context.metadata();
        name = metadata.get("tableName");
        isCosmos = metadata.flag("cosmosDbMode");
        createsTable = !metadata.flag("skipCreateTable");
        if (!(isCosmos ? COSMOS_NAME : NAME).matcher(name).matches()) {
            throw new InvalidComponentException("tableName '" + name + "' is not valid (expected: "
                    + (isCosmos ? "letters, digits, _, - and ." : "3 to 63 letters and digits, beginning with a letter")
                    + ")");
        }
        account = new AzureAccount(metadata, isCosmos ? AzureAccount.Service.COSMOS_TABLE : AzureAccount.Service.TABLE);
        calls = new AzureCalls<>(
                "table " + address(),
                3,
                context.time(),
                this::client,
                error -> error instanceof TableServiceException refusal && refusal.getValue() != null
                        ? String.valueOf(refusal.getValue().getErrorCode())
                        : null);
        ttlRefusal = new TtlRefusal(context.displayName());
    }

    static Component of(ComponentContext context) {
        return new TableStateStore(context);
    }

    private TableAsyncClient client() {
        TableClientBuilder builder = new TableClientBuilder()
                .endpoint(account.url())
                .tableName(name)
                .httpClient(AzureHttp.client())
                .retryPolicy(new SingleAttempt());
        account.logIn(builder::credential, builder::credential, builder::credential);
        return builder.buildAsyncClient();
    }

    @Override
    public Mono<Void> init() {
        return calls.initial(client -> createsTable ? client.createTable().then() : Mono.empty())
                .onErrorComplete(AzureFailure.withCode("TableAlreadyExists"));
    }

    @Override
    public Mono<Void> ping() {
        return calls.once(0, client -> client.getEntity("inlay", "ping"))
                .onErrorComplete(NOT_FOUND)
                .then();
    }

    @Override
    public Set<StateFeature> features() {
        return Set.of(StateFeature.ETAG);
    }

    @Override
    public Mono<StoredValue> get(StoreGet request) {
        EntityKey key = EntityKey.of(request.key(), isCosmos);
        return calls.repeatable(0, client -> client.getEntity(key.partition(), key.row()))
                .onErrorComplete(NOT_FOUND)
                .flatMap(entity -> {
                    byte[] value = EntityValues.read(entity);
                    return value == null
                            ? Mono.empty()
                            : Mono.just(new StoredValue(StateValue.raw(value), entity.getETag()));
                });
    }

    @Override
    public Mono<Void> set(StoreSet request) {
        return AzureCalls.start(() -> {
                    ttlRefusal.check(request);
                    TableEntity entity = entity(request.key(), request.etag());
                    EntityValues.write(request.value().bytes(), entity);
                    int size = request.value().bytes().length;
                    if (request.etag() != null) {
                        return calls.once(
                                size,
                                client -> client.updateEntityWithResponse(entity, TableEntityUpdateMode.REPLACE, true)
                                        .then());
                    }
                    return request.concurrency() == Concurrency.FIRST_WRITE
                            ? calls.once(size, client -> client.createEntity(entity))
                            : calls.repeatable(
                                    size,
                                    client -> client.upsertEntityWithResponse(entity, TableEntityUpdateMode.REPLACE)
                                            .then());
                })
                .onErrorMap(
                        CONFLICT.and(
                                error -> request.etag() != null || request.concurrency() == Concurrency.FIRST_WRITE),
                        error -> new EtagMismatchException(request.key(), request.etag(), null));
    }

    @Override
    public Mono<Void> delete(StoreDelete request) {
        String etag = request.etag();
        if (etag == null) {
            return calls.repeatable(0, client -> client.deleteEntity(entity(request.key(), null)));
        }
        // The SDK takes 404 for a success.
        return calls.once(0, client -> client.deleteEntityWithResponse(entity(request.key(), etag), true))
                .filter(response -> response.getStatusCode() != 404)
                .onErrorComplete(CONFLICT)
                .switchIfEmpty(Mono.error(() -> new EtagMismatchException(request.key(), etag, null)))
                .then();
    }

    private TableEntity entity(String key, @Nullable String etag) {
        EntityKey place = EntityKey.of(key, isCosmos);
        TableEntity entity = new TableEntity(place.partition(), place.row());
        if (etag == null) {
            return entity;
        }
        if (!ETAG.matcher(etag).matches()) {
            throw new EtagMismatchException(key, etag, null);
        }
        return entity.addProperty("odata.etag", etag);
    }

    @Override
    public String address() {
        return account.address() + "/" + name;
    }

    @Override
    public Mono<Void> close() {
        return calls.close();
    }
}
