<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="dlock" tests="8" failures="4" errors="2">
  <testsuite name="a,:%\u202e.dlk" tests="3" failures="2" errors="0">
    <testcase classname="a,:%\u202e.dlk" name="run &#34;a,b: &lt;i&gt;|*c* #1&#34;: expect final &#34;]]&gt;%0A&#34;" file="sub/a,:%\u202e.dlk">
      <failure message="the final value is &#34;&#34;">a,:%\u202e.dlk:3&#xA;the final value is &#34;&#34;&#xA;</failure>
    </testcase>
    <testcase classname="a,:%\u202e.dlk" name="run &#34;a,b: &lt;i&gt;|*c* #1&#34;: expect at 0 A granted" file="sub/a,:%\u202e.dlk"></testcase>
    <testcase classname="a,:%\u202e.dlk" name="the transcript equals golden/a.txt" file="sub/a,:%\u202e.dlk">
      <failure message="A is denied">a,:%\u202e.dlk:1&#xA;A is denied&#xA;golden    0  A  granted&#xA;now       0  A  denied&#xA;</failure>
    </testcase>
  </testsuite>
  <testsuite name="b.dlk" tests="1" failures="0" errors="1">
    <testcase classname="b.dlk" name="the script has no error D050" file="sub/b.dlk">
      <error message="`aquire` is not a verb">b.dlk:1&#xA;`aquire` is not a verb&#xA;did you mean `acquire`?&#xA;</error>
    </testcase>
  </testsuite>
  <testsuite name="c.dlk" tests="1" failures="0" errors="1">
    <testcase classname="c.dlk" name="the script runs to its end" file="sub/c.dlk">
      <error message="a limit was reached at tick 7">a limit was reached at tick 7&#xA;</error>
    </testcase>
  </testsuite>
  <testsuite name="d.dlk" tests="1" failures="0" errors="0">
    <testcase classname="d.dlk" name="the transcript equals golden/d.txt" file="sub/d.dlk"></testcase>
  </testsuite>
  <testsuite name="e.dlk" tests="1" failures="1" errors="0">
    <testcase classname="e.dlk" name="the transcript equals golden/e.txt" file="sub/e.dlk">
      <failure message="there is no such golden yet; `dlock test --update` records it">there is no such golden yet; `dlock test --update` records it&#xA;</failure>
    </testcase>
  </testsuite>
  <testsuite name="golden/f.txt" tests="1" failures="1" errors="0">
    <testcase classname="golden/f.txt" name="the golden has a script" file="sub/golden/f.txt">
      <failure message="its script is gone; `dlock test --prune` removes it">its script is gone; `dlock test --prune` removes it&#xA;</failure>
    </testcase>
  </testsuite>
</testsuites>
