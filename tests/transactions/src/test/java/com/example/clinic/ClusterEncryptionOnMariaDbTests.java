package com.example.clinic;

import com.example.runs.Server;

class ClusterEncryptionOnMariaDbTests extends ClusterEncryptionTests {

    ClusterEncryptionOnMariaDbTests() {
        super(Server.MARIADB);
    }
}
