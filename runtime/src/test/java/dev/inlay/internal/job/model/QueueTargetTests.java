package dev.inlay.internal.job.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class QueueTargetTests {

    @Test
    void eachTargetHasItsStoredForm() {
        QueueTarget.Application shop = new QueueTarget.Application("default", "shop");
        Map<String, QueueTarget> forms = Map.of(
                "app||default||shop||", shop,
                "actorreminder||default||Cart#1||", new QueueTarget.ActorType("default", "Cart#1"),
                "app||default||shop||#Mail.send", shop.taskMethod("Mail.send"),
                "app||default||shop||#nightly#", shop.jobMethod("nightly"),
                "app||default||shop||#Mail.send#ada",
                        shop.taskMethod("Mail.send").withKey("ada"),
                "app||default||shop||#Mail.send#*", shop.taskMethod("Mail.send").withAnyKey());

        forms.forEach((text, target) -> {
            assertThat(target.text()).isEqualTo(text);
            assertThat(QueueTarget.parse(text)).isEqualTo(target);
        });
    }
}
