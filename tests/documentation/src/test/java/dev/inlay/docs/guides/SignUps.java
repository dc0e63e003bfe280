package dev.inlay.docs.guides;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.TaskOptions;
import java.time.Duration;
import java.util.List;
import org.springframework.stereotype.Service;

@Service
class SignUps {

    private final BlockingJobClient jobs;

    SignUps(BlockingJobClient jobs) {
        this.jobs = jobs;
    }

    void signedUp(long userId) {
        jobs.enqueue(WelcomeMails.class, mails -> mails.send(userId));
    }

    void invited(long userId) {
        TaskOptions tomorrow = TaskOptions.after(Duration.ofDays(1)).withKey("user-" + userId);
        jobs.enqueue(WelcomeMails.class, mails -> mails.send(userId), tomorrow);
    }

    void imported(List<Long> userIds) {
        jobs.enqueueAll(WelcomeMails.class, userIds, WelcomeMails::send);
    }
}
