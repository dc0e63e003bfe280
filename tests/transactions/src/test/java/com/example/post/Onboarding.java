package com.example.post;

import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;

@Workflow
public class Onboarding {

    @Run
    public void run(String user) {
        Call.START.arrived(user);
    }
}
