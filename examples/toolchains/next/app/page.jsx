'use client';

import 'raft-playground';

export default function Page() {
  return <raft-playground view="stage" scenario="leader-crash" />;
}
