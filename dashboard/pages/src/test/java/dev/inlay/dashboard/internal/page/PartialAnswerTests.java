package dev.inlay.dashboard.internal.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.dashboard.internal.instance.RuntimeApi;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

/** One request of a page fails, or reaches a limit, while the others succeed. */
class PartialAnswerTests extends EmbeddedPages {

    private static final String GREEN = "Nothing needs you";
    private static final String BUSY = "the database is busy";
    private static final String RUNS = """
            {'runs':[{'id':'r1','job':'inlay.task:Bank.pay:1','method':'Bank.pay','state':'FAILED','failure':'closed',
            'dueTime':'2020-01-01T00:00:00Z','startTime':'2020-01-01T00:00:00Z'}]}""";
    private static final Map<String, String> HEALTHY = Map.of(
            "/v1.0/metadata",
            """
            {'id':'shop','components':[{'name':'statestore','type':'state.postgresql'}],
            'subscriptions':[{'pubsubname':'pubsub','topic':'orders'}]}""",
            "runs?",
            RUNS,
            "summary?method=Bank.pay",
            "{'methods':[{'name':'Bank.pay','jobs':[],'runs':[]}]}");

    /** By a part of the path; the first that matches. */
    private final Map<String, Mono<RuntimeApi.Answer>> answers = new LinkedHashMap<>();

    private final List<String> requests = new ArrayList<>();

    @Override
    public synchronized Mono<RuntimeApi.Answer> exchange(Request request) {
        requests.add(request.method() + " " + request.path());
        HEALTHY.forEach((part, body) -> answers.putIfAbsent(part, answer(200, body)));
        return answers.entrySet().stream()
                .filter(answer -> request.path().contains(answer.getKey()))
                .findFirst()
                .map(Map.Entry::getValue)
                .orElse(answer(200, "{}"));
    }

    private static Mono<RuntimeApi.Answer> answer(int status, String body) {
        String json = body.replace('\'', '"').replace('`', '\'');
        return Mono.just(new RuntimeApi.Answer(status, json.getBytes(UTF_8), null));
    }

    private void respond(String part, String body) {
        answers.put(part, answer(200, body));
    }

    @ParameterizedTest
    @CsvSource({
        "count?state=retrying, /overview, Nothing needs you",
        "count?state=failed, /overview, Nothing needs you",
        "count?state=retrying, /jobs, cannot be listed",
        "/count, /jobs?view=all, cannot be listed",
        "/tasks?state=running, /jobs?view=running, cannot be listed",
        "/tasks?, /job-run?name=inlay.task:Bank.pay:1&failure=p1, retried or discarded",
        "/tasks?, /job-run?name=inlay.task:Bank.pay:1&id=r1, This page failed",
        "/count, /job-run?name=inlay.task:Bank.pay:1&id=r1, This page failed",
        "/tasks?, /job?name=inlay.task:Bank.pay:1, This page failed",
        "/concurrency-keys, /job?name=Bank.pay, This page failed",
        "/-/search, /applications/shop, This page failed",
        "/subscriptions, /topics, This page failed",
        "/keys, /state?list=true, No keys.",
        "/statestore/order, /state?key=order, This key has no value"
    })
    void anErrorIsShownAndTakenForNoResult(String request, String page, String wrongText) {
        for (Mono<RuntimeApi.Answer> failure : List.of(
                answer(500, "{'errorCode':'ERR_ANY','message':'" + BUSY + "'}"),
                answer(429, BUSY),
                Mono.<RuntimeApi.Answer>error(new SocketTimeoutException(BUSY)))) {
            answers.put(request, failure);

            assertThat(get(page)).contains(BUSY).doesNotContain(wrongText);
        }
    }

    @Test
    void aRuntimeOrASchedulerThatIsTooOldToCountIsNoProblem() {
        for (Mono<RuntimeApi.Answer> refusal : List.of(
                answer(403, "no"),
                answer(404, "{'errorCode':'ERR_DIRECT_INVOKE','message':'no app id'}"),
                answer(500, "{'message':'no runs (cure: Inlay`s scheduler, of this release or a later one)'}"))) {
            answers.put("/tasks", refusal);

            assertThat(get("/overview")).contains(GREEN);
            assertThat(get("/jobs?view=running")).doesNotContain("cannot be", "Retrying");
        }
    }

    @Test
    void aFailedCountHidesNeitherALateMethodNorAList() {
        answers.put("/count", answer(500, BUSY));
        respond("/summary", "{'methods':[{'name':'Bank.pay','waitingSinceTime':'2020-01-01T00:00:00Z'}]}");

        assertThat(get("/overview")).contains("Bank.pay of shop is late", BUSY);
        assertThat(get("/jobs?view=due")).contains("Retrying", "Succeeded");
    }

    @Test
    void anApplicationWithoutMetadataIsNotCalledHealthy() {
        answers.put("/v1.0/metadata", answer(500, BUSY));

        assertThat(get("/overview")).contains("has not sent its metadata").doesNotContain(GREEN);
    }

    @Test
    void deadLettersThatCannotBeCountedOrReadAreNotTakenForNone() {
        for (String uncounted : List.of("'deadLetterTopic':'rejected'", "'countFailed':true")) {
            respond("/subscriptions", "{'subscriptions':[{'topic':'orders'," + uncounted + "}]}");
            assertThat(get("/overview"))
                    .contains("has not counted the dead letters")
                    .doesNotContain(GREEN);
        }

        respond("/subscriptions", "{'subscriptions':[{'topic':'orders','deadLetters':2}]}");
        respond("/dead-letters/", "{'messages':[{'data_base64':'AQI='}]}");
        assertThat(get("/topics")).contains("only the first 1.");
        answers.put("/dead-letters/", answer(500, BUSY));
        assertThat(get("/topics")).contains("The dead letters of orders cannot be read", BUSY);
    }

    @Test
    void componentsWhoseStateCannotBeReadAreNotCalledUsable() {
        answers.put("/healthz", answer(500, ""));
        answers.put("alpha1/components", answer(500, BUSY));

        assertThat(List.of(get("/components"), get("/applications/shop")))
                .allSatisfy(page -> assertThat(page).contains("The state of the components of shop cannot be read"));
    }

    @Test
    void aCountOfRetriesThatHasStoppedAtItsLimitIsNotGreen() {
        respond("count?state=retrying", "{'total':0,'complete':false}");
        respond("tasks?state=retrying", "{'tasks':[],'nextPageToken':'later'}");

        assertThat(get("/overview")).contains("only among the 10,000").doesNotContain(GREEN);
        assertThat(get("/jobs?view=retrying")).contains("0+", "covers only the 10,000", "Next page");
        assertThat(requests).noneMatch(request -> request.contains("pageToken=later"));
    }

    @Test
    void aRetryOfACauseSaysThatItHasLeftOutOlderFailures() {
        String newest = "'triggers':[{'id':'m1','name':'a','failedTime':'2020-01-01T00:00:00Z','reason':'closed'}]}";
        Map<String, String> form =
                Map.of("action", "retry", "view", "failed", "cause", "closed", "until", "2020-01-01T00:00:00Z");
        respond("/failed-triggers?", "{'total':1," + newest);
        assertThat(get("/jobs?view=failed")).contains("Retry all").doesNotContain("1,000 newest");
        assertThat(get(pageAfter("/jobs", form))).contains("panel done").doesNotContain("may remain");

        respond("/failed-triggers?", "{'total':1500," + newest);

        assertThat(get("/jobs?view=failed"))
                .contains("Retry these", "1,000 newest")
                .doesNotContain("Retry all");
        assertThat(get("/jobs?view=failed&cause=other")).contains("covers only the 1,000 newest");
        assertThat(get(pageAfter("/jobs", form)))
                .contains("Retried 1 failure", "may remain")
                .doesNotContain("panel done");
    }

    private String pageAfter(String path, Map<String, String> form) {
        return submit(path, form).headers().first("Location").substring(1);
    }

    @Test
    void aListOfKeysIsBoundedAndSaysWhenItHasStopped() {
        respond(
                "/keys",
                IntStream.rangeClosed(0, 200)
                        .mapToObj(key -> "'k" + key + "'")
                        .collect(Collectors.joining(",", "{'keys':[", "]}")));
        assertThat(get("/state?list=true"))
                .contains("k199", "stopped at its limit")
                .doesNotContain("k200");

        respond("/keys", "{'keys':[],'complete':false}");
        assertThat(get("/state?list=true")).contains("stopped at its limit").doesNotContain("No keys.");
        assertThat(get("/state?format=json")).contains("\"isComplete\":false");

        assertThat(requests)
                .filteredOn(request -> request.contains("/keys"))
                .hasSize(3)
                .allMatch(request -> request.contains("bounded=true"));
    }

    @Test
    void whatOnlyOneInstanceKnowsIsShownWithItsName() {
        respond("/status", "{'instance':'shop-2:7','members':{'total':3}}");

        assertThat(get("/overview")).contains(GREEN, "are those of shop-2:7 only");
        assertThat(get("/outbox")).contains("shop-2:7");
    }

    @Test
    void aMemberWithoutANetworkIsShownAsSuch() {
        respond("/members", "{'items':[{'address':'10.0.0.1:50002'}]}");
        assertThat(get("/applications/shop")).contains("10.0.0.1:50002").doesNotContain("through the database");

        respond("/members", "{'items':[{'calledThroughDatabase':true}]}");
        assertThat(get("/applications/shop")).contains("no port", "called through the database");
    }

    @Test
    void aMethodShowsTheBacklogsOfItsFirstConcurrencyKeys() {
        respond(
                "/concurrency-keys",
                "{'keys':[{'key':'ann','waiting':10000},{'key':'~0123456789abcdef'}],'complete':false}");

        assertThat(get("/job?name=Bank.pay")).contains(">ann<", "10,000+", "the hash 01234567", "the first 20 keys");
    }
}
