package com.example.clinic;

import com.example.runs.Server;

class ClusterEncryptionOnPostgresTests extends ClusterEncryptionTests {

    ClusterEncryptionOnPostgresTests() {
        super(Server.POSTGRESQL);
    }
}
