package io.quiesce.record.mask;

import java.util.Locale;
import java.util.Set;

/**
 * Decides which names are too common to mask, such as a host {@code backup} or a login {@code monitor}. These words do
 * not identify the cluster's owner, and masking them would make logs hard to read.
 */
final class OrdinaryWords {

    private static final Set<String> WORDS = Set.of("""
            access account accounts active address admin administrator agent alert api app application apps april
            approver archive auditor august auth backend backends backup backups balance base best big bill
            black blue bond boot box boxes branch bridge broker brown build builder cache camunda ceph check client
            cloud cluster clusters code command common compute config connect connection console consul container control
            controller core cron customer daemon dashboard data database datastore date dba debian default demo deploy
            desk destroy dev develop developer device devices disk disks docker domain domains down earl edge editor
            elastic error event events export extra extras fail fault field file files filer firewall flush ford
            framework free front frontend ganesha gate gateway generic git global good grafana grant gray green group
            groups guest hall hand health home hope host hosts hunt image images import index info infra init install
            internal issue jan january journal jump kernel key king kvm lab lane last law lead lease libvirt linux list
            local localhost log logs long love machine machines mail main maintenance manager many mark master masters may
            media member members memcached memory message meta metrics mgmt migrate mirror mode monitor monitoring mount
            mysql name names net network news nfs nginx nobody node nodes none office only online open
            operator oracle order other page park pass path play plan point pool pools port portal post postgres power
            price primary print private probe process prod production program prometheus proxy public python qemu query
            queue quiesce rabbit rabbitmq read reader record redis remote repair replica report restart restore rice role
            root rose route router run runner sales samba scrub scrubber search secondary secret secure server servers
            service services session shared sharp shell short site slave small snapshot software speed spool spring sql ssd
            ssh stage staging start state static status stone stop storage store strong summer support swift sync syslog
            system systems tape target task template temp temporary test tester testing tests time token tool tools trace
            transfer tree ubuntu unit update upload user users vault version video view virtual vmware volume
            volumes vpn wait watch watcher way web webserver white will windows winter wood work worker workers world write
            writer young zabbix zookeeper
            """.strip().split("\\s+"));

    private OrdinaryWords() {}

    static boolean has(String name) {
        return WORDS.contains(name.toLowerCase(Locale.ROOT));
    }
}
