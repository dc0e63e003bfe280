package dev.inlay.dashboard.internal.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.dashboard.internal.instance.RuntimeApi;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class TaskPagesTests extends EmbeddedPages {

    private static final String PAYOUT = """
            {'tasks':[{'name':'inlay.task:Bank.pay:1','method':'Bank.pay','state':'FAILED','time':'2020-01-01T00:00:00Z',
            'label':'Payout 17','arguments':{'amount':1.10},'failedId':'p1','reason':'closed','stackTrace':'at Bank.pay(Bank.java:7)'}]}""";

    /** By a part of the path; the first that matches. Null stands for a route that the runtime lacks. */
    private final Map<String, String> answers = new LinkedHashMap<>();

    @Override
    public Mono<RuntimeApi.Answer> exchange(Request request) {
        return Mono.just(answers.entrySet().stream()
                .filter(answer -> request.path().contains(answer.getKey()))
                .findFirst()
                .map(answer -> answer.getValue() == null ? answer(403, "no") : answer(200, answer.getValue()))
                .orElse(answer(200, "{}")));
    }

    private static RuntimeApi.Answer answer(int status, String body) {
        return new RuntimeApi.Answer(status, body.replace('\'', '"').getBytes(StandardCharsets.UTF_8), null);
    }

    private static String failedMails(int count) {
        return IntStream.range(0, count)
                .mapToObj(
                        id -> "{'id':'m%d','name':'inlay.task:Mails.send:%1$d','failedTime':'%s','reason':'no server'}"
                                .formatted(id, Instant.now()))
                .collect(Collectors.joining(",", "{'triggers':[", "]}"));
    }

    @Test
    void theOverviewNamesTasksThatKeepFailingAfterAnotherOneHasSucceeded() {
        answers.put("count?state=retrying", "{'total':50,'methods':{'Mails.send':50}}");
        answers.put("/summary", "{'methods':[{'name':'Mails.send','retrying':false}]}");

        assertThat(get("/overview"))
                .contains("Mails.send of shop is failing", "50 jobs")
                .doesNotContain("Nothing needs you");
    }

    @Test
    void theOverviewTellsHowFailuresGrowAndOfWhichMethods() {
        String mail = "{'name':'a','state':'FAILED','time':'" + Instant.now() + "'}";
        answers.put("/tasks?state=failed", "{'tasks':[" + String.join(",", Collections.nCopies(100, mail)) + "]}");
        answers.put(
                "count?state=failed", "{'total':10001,'methods':{'Bank.pay':1,'Mails.send':10000},'complete':false}");

        assertThat(get("/overview"))
                .contains(
                        "10,001+ failed jobs", "At least 100 in the last hour", "10,000+ of Mails.send, 1 of Bank.pay");
    }

    @Test
    void aFailureIsFoundBehindTheNewestOnesAndBehindAnEmptyPage() {
        answers.put("/failed-triggers", failedMails(3));
        answers.put("pageToken=next", PAYOUT);
        answers.put("/tasks?", "{'tasks':[],'nextPageToken':'next'}");

        assertThat(get("/jobs?view=failed&text=17")).contains("Payout 17", "1.10", "value=\"p1\"", "failure=p1");
    }

    @Test
    void aFailedTaskHasItsStackTraceAfterItsRunHasLeftTheHistory() {
        answers.put("text=p1", PAYOUT);

        assertThat(get("/job-run?name=inlay.task:Bank.pay:1&failure=p1")).contains("Payout 17", "Bank.java:7", "Retry");
        assertThat(get("/job-run?name=inlay.task:Bank.pay:1&failure=p2")).contains("retried or discarded");
    }

    @Test
    void aTaskThatWaitsForItsNextAttemptIsRetryingOnItsPageAsInTheLists() {
        answers.put("/search", """
                {'jobs':[{'name':'inlay.task:Bank.pay:1','state':'SCHEDULED','nextTime':'2030-01-01T00:00:00Z','failedAttempts':1}]}""");

        assertThat(get("/job?name=inlay.task:Bank.pay:1")).contains(">retrying<", "Next attempt");
    }

    @Test
    void aRuntimeThatCannotSearchKeepsItsLists() {
        answers.put("/tasks", null);
        answers.put("/failed-triggers", failedMails(1));

        assertThat(get("/jobs?view=failed"))
                .contains("no server", "failure=m0")
                .doesNotContain("Succeeded", "cannot be listed");
        assertThat(get("/job-run?name=inlay.task:Mails.send:0&failure=m0")).contains("no server", "Retry");
    }
}
