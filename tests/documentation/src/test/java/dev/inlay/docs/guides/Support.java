package dev.inlay.docs.guides;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.TaskInfo;
import dev.inlay.job.TaskOptions;
import dev.inlay.job.TaskQuery;
import java.util.List;

/** Finds a task. */
class Support {

    List<TaskInfo> find(BlockingJobClient jobs, long userId) {
        TaskOptions labelled = TaskOptions.now().withLabel("Welcome for user " + userId);
        jobs.enqueue(WelcomeMails.class, mails -> mails.send(userId), labelled);
        List<TaskInfo> found = jobs.search(TaskQuery.matching("user " + userId)).tasks();
        return found;
    }
}
