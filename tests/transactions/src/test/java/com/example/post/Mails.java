package com.example.post;

import dev.inlay.job.Durable;

class Mails {

    @Durable
    public void welcome(String user) {
        Call.TASK.arrived(user);
    }
}
