<configuration>
  <resources>
    <clone id="ledger-clone">
      <meta_attributes id="ledger-meta"><nvpair id="ledger-promotable" name="promotable" value="true"/></meta_attributes>
      <primitive id="ledger" class="ocf" provider="test" type="ledger">
        <operations>
          <op id="ledger-monitor-primary" name="monitor" interval="10s" role="Promoted"/>
          <op id="ledger-monitor-copy" name="monitor" interval="5s" role="Unpromoted"/>
        </operations>
      </primitive>
    </clone>
  </resources>
</configuration>
