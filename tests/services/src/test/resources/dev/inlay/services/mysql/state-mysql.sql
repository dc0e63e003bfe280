-- Written by daprd 1.18.1 with the app id app into MariaDB 10.11: over HTTP, order = {"id":1,"name":"käse"} and long = "x" with
-- ttlInSeconds 330000000; over gRPC, bytes = 00 01 ff 80. The tables have the character set of the database, since daprd names none.
SET time_zone = '+00:00';
CREATE TABLE `state` (
  `id` varchar(255) NOT NULL,
  `value` json NOT NULL,
  `isbinary` tinyint(1) NOT NULL,
  `insertDate` timestamp NOT NULL DEFAULT current_timestamp(),
  `updateDate` timestamp NOT NULL DEFAULT current_timestamp() ON UPDATE current_timestamp(),
  `eTag` varchar(36) NOT NULL,
  `expiredate` timestamp NULL DEFAULT NULL,
  `row_id` bigint(20) unsigned NOT NULL AUTO_INCREMENT,
  PRIMARY KEY (`id`),
  UNIQUE KEY `row_id_uidx` (`row_id`),
  KEY `expiredate_idx` (`expiredate`)
) ENGINE=InnoDB AUTO_INCREMENT=4;
CREATE TABLE `dapr_metadata` (
  `id` varchar(255) NOT NULL,
  `value` text NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB;
INSERT INTO `state` VALUES
('app||order', '{"id":1,"name":"käse"}', 0, '2026-12-26 13:22:13', '2026-12-26 13:22:13', '5922ab3d-f246-4530-9da0-4f8d48ed0c45', NULL, 1),
('app||long', '"x"', 0, '2026-12-26 13:22:13', '2026-12-26 13:22:13', '4f1e97fb-6b1b-4d68-8886-c284b9ba8726', '2037-06-11 00:02:13', 2),
('app||bytes', '"AAH/gA=="', 1, '2026-12-26 13:22:13', '2026-12-26 13:22:13', 'b99134b9-9e86-49a9-b3d8-346e5604396b', NULL, 3);
