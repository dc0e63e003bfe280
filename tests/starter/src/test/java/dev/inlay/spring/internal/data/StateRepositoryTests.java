package dev.inlay.spring.internal.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.inlay.InlayRuntime;
import dev.inlay.codec.JsonCodec;
import dev.inlay.spring.data.EnableStateRepositories;
import dev.inlay.spring.data.StateRepository;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateOptions;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan.Filter;
import org.springframework.context.annotation.FilterType;
import org.springframework.dao.IncorrectResultSizeDataAccessException;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.data.annotation.Id;
import org.springframework.data.domain.Limit;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;
import org.springframework.data.domain.Sort;
import org.springframework.data.keyvalue.annotation.KeySpace;
import org.springframework.data.repository.CrudRepository;
import org.springframework.data.repository.NoRepositoryBean;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Repositories on a store in memory whose requests and features the tests control. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public class StateRepositoryTests extends RepositoryRules {

    @KeySpace("memo")
    record Note(@Id @Nullable UUID id, String text) {}

    interface Notes extends StateRepository<Note, UUID> {}

    interface OfAnotherModule extends CrudRepository<Note, UUID> {}

    record Votes(int votes) {}

    interface Owner {
        String getOwner();
    }

    interface Queries extends StateRepository<Ticket, String> {

        Optional<Ticket> findByOwner(String owner);

        Optional<Ticket> findFirstByOwnerOrderByVotesDesc(String owner);

        Page<Ticket> findByVotesGreaterThan(int votes, Pageable page);

        Slice<Ticket> findByVotesLessThan(int votes, Pageable page);

        Stream<Ticket> findByIdIn(String... ids);

        List<Votes> findByOwnerLike(String part, Limit limit);

        Optional<Owner> findByVotes(int votes);

        List<Ticket> findByVotesBetween(int from, int to);

        int countByOwner(String owner);

        boolean existsByOwner(String owner);

        long deleteByOwner(String owner);

        void deleteByVotes(int votes);
    }

    @NoRepositoryBean
    interface WithUnsupportedKeyword extends StateRepository<Ticket, String> {
        List<Ticket> findByOwnerContaining(String part);
    }

    @NoRepositoryBean
    interface WithPublisher extends StateRepository<Ticket, String> {
        Flux<Ticket> findByOwner(String owner);
    }

    @NoRepositoryBean
    interface WithoutId extends StateRepository<Votes, String> {}

    @KeySpace("a:b")
    record Nested(@Id String id) {}

    record Unnamed(@Id String id) {}

    @NoRepositoryBean
    interface WithoutKeySpace extends StateRepository<Unnamed, String> {}

    @NoRepositoryBean
    interface WithColon extends StateRepository<Nested, String> {}

    @ImportAutoConfiguration(InlayAutoConfiguration.class)
    @EnableStateRepositories(
            considerNestedRepositories = true,
            excludeFilters = @Filter(type = FilterType.ASSIGNABLE_TYPE, classes = Notes.class))
    static class Repositories {

        @Bean
        ObservedStores observedStores() {
            return new ObservedStores();
        }
    }

    @EnableStateRepositories(
            store = "${notes.store:archive}",
            considerNestedRepositories = true,
            includeFilters =
                    @Filter(
                            type = FilterType.ASSIGNABLE_TYPE,
                            classes = {Notes.class, OfAnotherModule.class}))
    static class Archive {}

    private final ConfigurableApplicationContext application = start(
            "--inlay.components.statestore.type=state.observed", "--inlay.components.archive.type=state.in-memory");
    private final ObservedStores store = application.getBean(ObservedStores.class);
    private final Queries queries = application.getBean(Queries.class);

    public static ConfigurableApplicationContext start(String... properties) {
        return new SpringApplicationBuilder(Repositories.class, Archive.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .properties("spring.application.name=shop", "spring.main.banner-mode=off")
                .run(properties);
    }

    @Override
    public ConfigurableApplicationContext application() {
        return application;
    }

    @AfterEach
    void restoreFeatures() {
        store.missing.clear();
    }

    @AfterAll
    void stop() {
        application.close();
    }

    @Test
    void aRecordGetsAnIdAndIsKeptInTheStoreOfItsRepository() {
        Notes notes = application.getBean(Notes.class);
        Note saved = notes.save(new Note(null, "first"));
        notes.save(new Note(saved.id(), "second"));

        assertThat(state().store("archive").get("memo:" + saved.id(), Note.class))
                .contains(new Note(saved.id(), "second"));
        notes.delete(saved);
        assertThat(notes.findAll()).isEmpty();
    }

    @Test
    void otherRepositoriesAreLeftToTheirModules() {
        assertThat(application.getBeanNamesForType(OfAnotherModule.class)).isEmpty();
    }

    @Test
    void aSaveNeverReturnsTheEtagOfAnotherWriter() {
        followNextWrite("{\"id\":\"1\",\"owner\":\"bob\",\"votes\":0}");
        Ticket saved = tickets().save(new Ticket("1", "ann", 0, null));

        assertThatExceptionOfType(OptimisticLockingFailureException.class)
                .isThrownBy(() -> tickets().save(saved.withVote()));
        assertThat(tickets().findById("1").orElseThrow().owner()).isEqualTo("bob");
    }

    @Test
    void aStoreMayReorderTheMembersOfAValue() {
        followNextWrite("{\"id\": \"1\", \"votes\": 0, \"owner\": \"ann\", \"version\": null}");

        assertThat(tickets().save(new Ticket("1", "ann", 0, null)))
                .isEqualTo(tickets().findById("1").orElseThrow());
    }

    private void followNextWrite(String json) {
        StateOptions none = StateOptions.DEFAULT;
        store.afterNextWrite.set(other -> other.set(new StoreSet(
                "shop||ticket:1",
                StateValue.json(json.getBytes(UTF_8)),
                null,
                none.concurrency(),
                none.consistency(),
                null,
                Map.of())));
    }

    @Test
    void valuesAreReadInPagesAndOnlyIfTheyAreNeeded() {
        fill(950);

        assertThat(bulkReads(Queries::count)).isEmpty();
        assertThat(bulkReads(all -> all.findAll(PageRequest.of(3, 20)))).containsExactly(20);
        assertThat(bulkReads(all -> all.countByOwner("ann"))).hasSize(10).containsOnly(100, 50);
        assertThat(bulkReads(all -> all.existsByOwner("ann"))).containsExactly(100);
        assertThat(store.listed.get()).as("keys that were listed ahead").isLessThanOrEqualTo(300);
    }

    private List<Integer> bulkReads(Function<Queries, ?> call) {
        store.bulkReads.clear();
        store.listed.set(0);
        assertThat(call.apply(queries)).isNotNull();
        return store.bulkReads;
    }

    @Test
    void queriesAreDerivedFromTheNamesOfMethods() {
        fill(7);

        assertThat(queries.findByOwner("eve")).isEmpty();
        assertThatExceptionOfType(IncorrectResultSizeDataAccessException.class)
                .isThrownBy(() -> queries.findByOwner("ann"));
        assertThat(queries.findFirstByOwnerOrderByVotesDesc("bob").map(Ticket::votes))
                .contains(5);
        Page<Ticket> page = queries.findByVotesGreaterThan(1, PageRequest.of(1, 2));
        assertThat(page).extracting(Ticket::votes).containsExactly(4, 5);
        assertThat(page.getTotalElements()).isEqualTo(5);
        assertThat(queries.findByVotesLessThan(4, PageRequest.of(0, 2)).hasNext())
                .isTrue();
        assertThat(queries.findByVotesLessThan(4, PageRequest.of(1, 2)).hasNext())
                .isFalse();
        assertThat(queries.findByIdIn("003", "001")).extracting(Ticket::votes).containsExactly(1, 3);
        assertThat(queries.findByOwnerLike("o", Limit.of(2))).containsExactly(new Votes(1), new Votes(3));
        assertThat(queries.findByVotesBetween(1, 3)).extracting(Ticket::votes).containsExactly(2);
        assertThat(queries.findByVotes(1).map(Owner::getOwner)).contains("bob");
        assertThat(queries.existsByOwner("eve")).isFalse();
        assertThatExceptionOfType(InvalidDataAccessApiUsageException.class)
                .isThrownBy(() -> queries.findAll(Sort.by(Sort.Order.by("owner").ignoreCase())));
        assertThat(queries.deleteByOwner("bob")).isEqualTo(3);
        queries.deleteByVotes(0);
        assertThat(queries.findAll()).extracting(Ticket::votes).containsExactly(2, 4, 6);
        assertThat(queries.countByOwner("ann")).isEqualTo(3);
    }

    @Test
    void withoutKeyListingOnlyMethodsWithIdsWork() {
        store.missing.add(StateFeature.KEYS_LIKE);
        Ticket saved = tickets().save(new Ticket("1", "ann", 0, null));

        for (Runnable call : List.<Runnable>of(
                queries::findAll, queries::count, queries::deleteAll, () -> queries.deleteByVotes(0))) {
            assertThatExceptionOfType(InvalidDataAccessApiUsageException.class)
                    .isThrownBy(call::run)
                    .withMessageContaining("state store statestore cannot list keys");
        }
        assertThat(tickets().findAllById(List.of("1", "2"))).containsExactly(saved);
    }

    @Test
    void withoutEtagsAVersionedEntityIsNotWritten() {
        store.missing.add(StateFeature.ETAG);

        assertThatExceptionOfType(InvalidDataAccessApiUsageException.class)
                .isThrownBy(() -> tickets().save(new Ticket("1", "ann", 0, null)))
                .withMessageContaining("has no ETags, which @Version needs");
        assertThat(tickets().count()).isZero();
    }

    @Test
    void aCallOnAnEventLoopIsRefusedAndHasNoEffect() {
        for (Runnable call : List.<Runnable>of(queries::count, () -> queries.save(new Ticket("1", "ann", 0, null)))) {
            Mono<?> onEventLoop = Mono.fromRunnable(call).subscribeOn(Schedulers.parallel());
            assertThatIllegalStateException()
                    .isThrownBy(() -> onEventLoop.block(Duration.ofSeconds(30)))
                    .withMessageContaining("a repository call that blocks on thread");
        }
        assertThat(queries.count()).isZero();
    }

    @Test
    void aRepositoryThatCannotWorkIsRejectedWhenItIsCreated() {
        Map<Class<?>, String> reasons = Map.of(
                WithUnsupportedKeyword.class, "unsupported keyword",
                WithPublisher.class, "is reactive",
                WithoutId.class, "has no usable id",
                WithoutKeySpace.class, "@KeySpace(\"" + Unnamed.class.getName() + "\")",
                WithColon.class, "has the key space 'a:b'");
        BlockingStore any = new BlockingStore(application.getBean(InlayRuntime.class), "statestore");

        reasons.forEach((type, reason) -> assertThatExceptionOfType(RuntimeException.class)
                .isThrownBy(() -> new StateRepositoryFactory(any, JsonCodec.standard()).getRepository(type))
                .withStackTraceContaining(reason));
    }
}
