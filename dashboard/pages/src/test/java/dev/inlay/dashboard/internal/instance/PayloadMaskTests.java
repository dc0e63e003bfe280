package dev.inlay.dashboard.internal.instance;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

class PayloadMaskTests {

    private record Answering(String body) implements RuntimeTransport {

        @Override
        public Mono<RuntimeApi.Answer> exchange(Request request) {
            return Mono.just(new RuntimeApi.Answer(200, body.getBytes(StandardCharsets.UTF_8), null));
        }

        @Override
        public boolean isSingleApplication() {
            return true;
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "/v1.0/state/store/key | {'card':1} | '(hidden)'",
                "/v1.0/actors/Cart/1/state/reminders | {'card':1} | '(hidden)'",
                "/v1.0-alpha1/../v1.0/state/store/key | {'card':1} | '(hidden)'",
                "/v1.0-alpha1/jobs/a | no JSON | '(hidden)'",
                "/v1.0/actors/Cart/1/reminders | [{'name':'a','data':1}] | [{'name':'a','data':'(hidden)'}]",
                "/v1.0-alpha1/workflows?a=/.. | {'a':[{'id':1,'result':'x'}]} | {'a':[{'id':1,'result':'(hidden)'}]}",
                "/v1.0-alpha1/workflows/a | {'inlayNotes':{'values':['card']}} | {'inlayNotes':{}}",
                "/v1.0-alpha1/dead-letters/a/b | {'event':{'id':'card'}} | {'event':'(hidden)'}",
                "/v1.0-alpha1/dead-letters/a/b | {'event':{'specversion':'1.0','id':'1','subject':'card'}} | {'event':{'id':'1','data':'(hidden)'}}"
            })
    void onlyWhatDescribesAPayloadRemains(String path, String answer, String expected) {
        RuntimeApi.Answer masked = new RuntimeApi(new PayloadMask(new Answering(answer.replace('\'', '"'))))
                .send(HttpVerb.GET, new InetSocketAddress(0), path, Map.of(), null)
                .block(Duration.ofSeconds(30));

        assertThat(masked.text()).isEqualTo(expected.replace('\'', '"'));
    }
}
