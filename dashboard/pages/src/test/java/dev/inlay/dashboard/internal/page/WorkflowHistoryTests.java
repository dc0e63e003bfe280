package dev.inlay.dashboard.internal.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inlay.dashboard.internal.page.WorkflowStep.Kind;
import dev.inlay.dashboard.internal.page.WorkflowStep.Status;
import dev.inlay.dashboard.internal.page.WorkflowTimeline.Attempt;
import dev.inlay.dashboard.internal.page.WorkflowTimeline.Bar;
import dev.inlay.dashboard.internal.page.WorkflowTimeline.Row;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How events become the rows of a timeline of 100 seconds. */
class WorkflowHistoryTests {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Each line has the second and the fields of an event. Single quotes stand for double ones. */
    private static ArrayNode events(String lines) throws JsonProcessingException {
        ArrayNode events = JSON.createArrayNode();
        for (String line : lines.lines().toList()) {
            String[] parts = line.split(" ", 2);
            events.add(JSON.readValue("{" + parts[1].replace('\'', '"') + "}", ObjectNode.class)
                    .put(
                            "timestamp",
                            Instant.ofEpochSecond(Long.parseLong(parts[0])).toString()));
        }
        return events;
    }

    private static WorkflowHistory history(String lines) throws JsonProcessingException {
        return new WorkflowHistory(events(lines), events(""));
    }

    private static List<Row> rows(String lines) throws JsonProcessingException {
        WorkflowTimeline timeline = new WorkflowTimeline(Instant.EPOCH, Instant.ofEpochSecond(100));
        return history(lines).steps().stream()
                .map(step -> timeline.row(step, ""))
                .toList();
    }

    @Test
    void overwrittenAttemptsAreCounted() throws JsonProcessingException {
        List<Row> rows = rows("""
            40 'eventId':8,'taskScheduled':{'name':'charge','taskExecutionId':'a'},'inlayRetry':{'attempts':5}
            50 'eventId':9,'timerCreated':{'fireAt':'1970-01-01T00:02:00Z','activityRetry':{'taskExecutionId':'b'}},\
            'inlayRetry':{'attempts':7,'activity':'mail','errorType':'Down','errorMessage':'busy'}
            """);

        assertThat(rows)
                .extracting(row -> row.name() + " " + row.attemptCount())
                .containsExactly("charge 5", "mail 7");
        assertThat(rows.get(1).failure().message()).isEqualTo("busy");
    }

    @Test
    void theAttemptsOfAnActivityAndTheirBackoffAreOneStep() throws JsonProcessingException {
        List<Row> rows = rows("""
            0 'taskScheduled':{'name':'charge','input':'7','taskExecutionId':'a'}
            0 'eventId':1,'taskScheduled':{'name':'charge','input':'8','taskExecutionId':'b'}
            10 'taskFailed':{'failureDetails':{'errorMessage':'busy'}}
            12 'eventId':2,'timerCreated':{'fireAt':'1970-01-01T00:00:30Z','activityRetry':{'taskExecutionId':'a'}}
            30 'timerFired':{'timerId':2}
            30 'eventId':3,'taskScheduled':{'name':'charge','input':'7','taskExecutionId':'a'}
            50 'taskCompleted':{'taskScheduledId':3,'result':'true'}
            """);

        assertThat(rows)
                .extracting(Row::eventId, Row::status, Row::millis, Row::result, Row::failure)
                .containsExactly(
                        tuple(0, Status.COMPLETED, 50_000L, "true", null),
                        tuple(1, Status.RUNNING, 100_000L, "", null));
        assertThat(rows.get(0).attempts())
                .extracting(Attempt::number, Attempt::error, Attempt::backoffMillis)
                .containsExactly(tuple(1, "busy", 20_000L), tuple(2, "", null));
        assertThat(rows.get(0).bars())
                .containsExactly(
                        new Bar(0, 10, Status.FAILED),
                        new Bar(10, 20, Status.FIRED),
                        new Bar(30, 20, Status.COMPLETED));
    }

    @Test
    void anActivityInItsBackoffShowsTheLastFailureAndTheNextAttempt() throws JsonProcessingException {
        assertThat(rows("""
            0 'taskScheduled':{'name':'charge','taskExecutionId':'a'}
            1 'taskFailed':{'failureDetails':{'errorType':'IO','errorMessage':'busy'}}
            1 'eventId':1,'timerCreated':{'fireAt':'1970-01-01T00:03:20Z','activityRetry':{'taskExecutionId':'a'}}
            """))
                .extracting(Row::status, Row::due, Row::failure)
                .containsExactly(tuple(Status.WAITING, Instant.ofEpochSecond(200), new FailureView("IO", "busy", "")));
    }

    @Test
    void activitiesWithoutAnExecutionIdStayApartAndAreAbandonedAtTheEnd() throws JsonProcessingException {
        assertThat(rows("""
            0 'taskScheduled':{'name':'charge'}
            0 'eventId':1,'taskScheduled':{'name':'charge'}
            1 'taskCompleted':{}
            2 'eventId':2,'executionCompleted':{}
            """)).extracting(Row::status).containsExactly(Status.COMPLETED, Status.ABANDONED);
    }

    @Test
    void aResultAfterTheTimeoutChangesNothing() throws JsonProcessingException {
        assertThat(rows("""
            0 'taskScheduled':{'name':'charge','taskExecutionId':'a'},'router':{'targetAppID':'bank'}
            0 'eventId':1,'timerCreated':{'name':'activity timeout','fireAt':'1970-01-01T00:00:05Z'}
            5 'timerFired':{'timerId':1}
            9 'taskCompleted':{'result':'true'}
            """))
                .extracting(Row::status, Row::appId, Row::result)
                .containsExactly(tuple(Status.FAILED, "bank", ""));
    }

    @Test
    void notesSayWhatBecameOfTimersSignalsAndUpdates() throws JsonProcessingException {
        assertThat(rows("""
            0 'timerCreated':{'fireAt':'1970-01-04T00:00:00Z'}
            5 'workflowStarted':{'inlayNotes':{'cancelledTimers':[0],'skippedEvents':[1,3],\
            'replies':[{'id':'u','result':'2'},{'id':'v','errorType':'Late'}]}}
            5 'eventRaised':{'name':'approve'}
            5 'eventRaised':{'name':'aprove'}
            5 'eventRaised':{'name':'add','inlayCall':{'updateId':'u'}}
            5 'eventRaised':{'name':'add','inlayCall':{'updateId':'v'}}
            5 'eventRaised':{'name':'inlay.cancel','inlayCall':{}}
            """))
                .extracting(Row::kind, Row::name, Row::status, Row::result)
                .containsExactly(
                        tuple(Kind.TIMER, "", Status.CANCELED, ""),
                        tuple(Kind.SIGNAL, "approve", Status.RECEIVED, ""),
                        tuple(Kind.SIGNAL, "aprove", Status.IGNORED, ""),
                        tuple(Kind.UPDATE, "add", Status.COMPLETED, "2"),
                        tuple(Kind.UPDATE, "add", Status.REJECTED, ""),
                        tuple(Kind.EVENT, "cancellation requested", Status.RECEIVED, ""));
    }

    @Test
    void aResultInTheInboxEndsItsStepAndASignalThereIsPending() throws JsonProcessingException {
        WorkflowHistory history = new WorkflowHistory(events("0 'taskScheduled':{'name':'charge'}"), events("""
            1 'taskCompleted':{}
            2 'eventRaised':{'name':'approve'}
            """));

        assertThat(history.steps())
                .extracting(step -> step.outcome().status)
                .containsExactly(Status.COMPLETED, Status.PENDING);
    }

    @Test
    void anEventEndsTheTimerByWhichAnSdkWaitsForIt() throws JsonProcessingException {
        assertThat(rows("""
            0 'timerCreated':{'fireAt':'9999-12-31T23:59:59Z','externalEvent':{'name':'Approved'}}
            5 'eventRaised':{'name':'approved'}
            """))
                .extracting(Row::name, Row::status)
                .startsWith(tuple("wait for Approved", Status.CANCELED));
    }

    @Test
    void theCauseOfAFailureIsNotACompensationThatHasFailedAfterIt() throws JsonProcessingException {
        WorkflowHistory history = history("""
            0 'taskScheduled':{'name':'charge'}
            1 'taskFailed':{'failureDetails':{'errorMessage':'declined'}}
            1 'eventId':1,'taskScheduled':{'name':'release'}
            2 'taskFailed':{'taskScheduledId':1,'failureDetails':{'errorMessage':'busy'}}
            """);

        assertThat(history.causeOf(new FailureView("", "charge has failed: declined", "")))
                .isSameAs(history.steps().get(0));
        assertThat(history.causeOf(new FailureView("", "other", "")))
                .isSameAs(history.steps().get(1));
    }
}
